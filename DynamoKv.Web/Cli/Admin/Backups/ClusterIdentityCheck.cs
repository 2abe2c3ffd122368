using DynamoKv.Web.Api.ImportExport;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>Keeps a backup from being imported into another cluster by mistake.</summary>
internal static class ClusterIdentityCheck
{
    private const string Option = "--accept-other-cluster";

    /// <summary>Refuses to overwrite another cluster's values.</summary>
    public static Task RefuseOtherClusterAsync(AdminCommandContext call, IImportSource source, ImportSummary server) =>
        DescribeMismatch(call, source, server) is { } mismatch
            ? throw new RestoreRefusedException(
                $"{mismatch} Nothing was imported. Check --file and --url. To overwrite this cluster's values anyway, "
                + $"add {Option}.")
            : call.WarnAsync(source.Clusters.All(cluster => cluster is null)
                ? "The backup does not state its cluster, so it cannot be checked against this one."
                : null);

    /// <summary>Only warns, because a recovery that was interrupted has already given its new cluster keys.</summary>
    /// <param name="queryServer">Returns the summary of an empty dry run.</param>
    public static async Task WarnAboutOtherClusterAsync(
        AdminCommandContext call, IImportSource source, Func<Task<ImportSummary>> queryServer)
    {
        if (source.Clusters.All(cluster => cluster is null) || await queryServer() is not { } server
            || server.HasKeys == false || DescribeMismatch(call, source, server) is not { } mismatch)
        {
            return;
        }

        await call.WarnAsync(
            $"Warning: {mismatch} The backup's keys are merged with those that this cluster has. Check --file and "
            + $"--url. To skip this warning, as when you repeat a recovery or refresh a copy, add {Option}.");
        await (call.HasOption("dry-run") ? Task.CompletedTask : call.OfferToCancelAsync("import"));
    }

    private static string? DescribeMismatch(AdminCommandContext call, IImportSource source, ImportSummary server) =>
        source.Clusters.FirstOrDefault(cluster => cluster is not null && cluster != server.Cluster) is { } other
            ? $"The backup is from cluster {other}, but {call.Client.Url} belongs to "
                + $"{(server.Cluster is null ? "a cluster without an identity" : $"cluster {server.Cluster}")}."
            : null;
}

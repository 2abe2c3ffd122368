using DynamoKv.Web.Api.ImportExport;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>Keeps a backup or an export from being imported into another cluster by mistake.</summary>
internal static class ClusterIdentityCheck
{
    public const string Option = "--accept-other-cluster";

    /// <summary>Returns the source's cluster if it is known not to be the server's; otherwise, null.</summary>
    public static string? FindOtherCluster(IImportSource source, ImportSummary server) =>
        source.Clusters.FirstOrDefault(cluster => cluster is not null && cluster != server.Cluster);

    /// <summary>Returns true if no part of the source can be from the server's cluster.</summary>
    public static bool IsEntirelyForeign(IImportSource source, ImportSummary server) =>
        source.Clusters is [_, ..] && source.Clusters.All(cluster => cluster is not null && cluster != server.Cluster);

    /// <summary>Refuses to overwrite another cluster's values, or to merge with them.</summary>
    /// <param name="server">The summary of an empty dry run.</param>
    public static Task RefuseOtherClusterAsync(AdminCommandContext call, IImportSource source, ImportSummary server)
    {
        var overwrites = call.HasOption("overwrite");
        if (call.HasOption("accept-other-cluster") || (!overwrites && server.HasKeys != true))
        {
            return Task.CompletedTask;
        }

        if (FindOtherCluster(source, server) is { } other)
        {
            var target = server.Cluster is null ? "a cluster without an identity" : $"cluster {server.Cluster}";
            throw new RestoreRefusedException(
                $"The {source.Noun} is from cluster {other}, but {call.Client.Url} belongs to {target}"
                + $"{(overwrites ? "" : ", which already has keys")}. Nothing was imported. Check --file and --url. To "
                + (overwrites ? "overwrite this cluster's values anyway" : "continue a recovery or merge the data")
                + $", add {Option}.");
        }

        return call.WarnAsync(overwrites && source.Clusters is [_, ..] && source.Clusters.All(one => one is null)
            ? $"The {source.Noun} does not state its cluster, so it cannot be checked against this one."
            : null);
    }
}

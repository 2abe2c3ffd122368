using DynamoKv.Web.Api.ImportExport;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>Chooses what 'restore' asks the server to do with the keys that the source has deleted.</summary>
internal static class SourceDeletePolicy
{
    /// <summary>Returns the value of the query parameter, or null to omit it. Warns if deletes go unnoticed.</summary>
    /// <param name="server">The summary of an empty dry run.</param>
    public static async Task<string?> SelectAsync(
        AdminCommandContext call, IImportSource source, ImportSummary server, bool isUndo)
    {
        if (server.HasKeys == false || source.Clusters is [])
        {
            return null; // The cluster is empty, or the file is handwritten.
        }

        // If the backup does not state its cluster, the option is the operator's word that it is another one.
        var isBackup = source is BackupImportSource;
        var mayDelete = isBackup && !isUndo && call.HasOption("accept-other-cluster")
            && (server.Cluster is null || !source.Clusters.Contains(server.Cluster));
        await call.WarnAsync(!isBackup && server.HasKeys == true
            ? "An export has no deletes, so any key that its cluster has deleted stays in this one."
            : null);
        return mayDelete ? ImportParameters.ApplyDeletes : ImportParameters.CountDeletes;
    }
}

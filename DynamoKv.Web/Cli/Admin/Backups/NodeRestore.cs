using DynamoKv.Engine.Storage.Backup;
using DynamoKv.Engine.Storage.Sqlite;
using DynamoKv.Web.Hosting;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>Merges a node's backup into the database of that node while it is stopped.</summary>
internal static class NodeRestore
{
    public static async Task<int> RunAsync(AdminCommandContext call, BackupInput input, NodeId node, string folder)
    {
        var nodeFolder = Path.Combine(folder, node.Value);
        var grace = NodeOptions.AllFeatures.Reaping!.Grace;
        var now = Instant.Zero + (TimeProvider.System.GetUtcNow() - DateTimeOffset.UnixEpoch);
        var terms = new RestoreTerms(now, grace, call.HasOption("deleted-keys-may-return"))
        {
            AcceptsOtherCluster = call.HasOption("accept-other-cluster"),
        };
        var report = FolderOwner.Preserve(nodeFolder, () =>
        {
            WritableFolder.Prepare(nodeFolder, "--data");
            using var stores = new SqliteStoreFactory(folder);
            return NodeBackup.Restore(
                stores, node, input.ReadLines(), VersionRules.For(NodeOptions.AllFeatures.VersionMode), terms);
        });
        grace = report.Grace ?? grace;
        if (!report.IsRestored)
        {
            throw new RestoreRefusedException(RestoreMessages.FormatRejection(report, grace));
        }

        var code = await BackupCommands.PrintSummaryAsync(call, "merged", report.Rows, nodeFolder);
        await call.WarnAsync(RestoreMessages.FormatWarning(report, grace));
        await call.WarnAsync(RestoreMessages.FormatShortfall(report.Rows, report.MissingRows, report.CorruptRows));
        await call.WarnAsync(RestoreMessages.FormatRebuildWarning(report.WasRebuilding, input.Name));
        return code;
    }
}

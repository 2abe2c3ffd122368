using System.Text.Json.Nodes;
using DynamoKv.Engine.Storage.Backup;
using DynamoKv.Engine.Storage.Sqlite;
using DynamoKv.Web.Hosting;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>Merges a node's backup into the database of that node while it is stopped.</summary>
internal static class NodeRestore
{
    private const string SupersededAdvice =
        "The superseded rows were not restored. To undo the newer writes and deletes, start the node, and run "
        + "'dynamokv restore --file <backup folder> --url <url> --overwrite --changed-from <time> --dry-run'.";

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

        await call.Output.WriteLineAsync(call.IsJsonOutput ? FormatJson(report) : FormatText(report, nodeFolder));
        await call.WarnAsync(report.SupersededRows == 0 ? null : SupersededAdvice);
        await call.WarnAsync(RestoreMessages.FormatWarning(report, grace));
        await call.WarnAsync(RestoreMessages.FormatShortfall(report.Rows, report.MissingRows, report.CorruptRows));
        await call.WarnAsync(RestoreMessages.FormatRebuildWarning(report.WasRebuilding, input.Name));
        return ExitCodes.Success;
    }

    private static string FormatJson(RestoreReport report) => new JsonObject
    {
        ["merged"] = report.Rows,
        ["added"] = report.AddedRows,
        ["present"] = report.PresentRows,
        ["superseded"] = report.SupersededRows,
    }.ToJsonString();

    private static string FormatText(RestoreReport report, string nodeFolder) => string.Join(
        Environment.NewLine,
        $"{RowCountFormatter.FormatWithVerb(report.Rows)} merged: {nodeFolder}",
        $"{RowCountFormatter.FormatWithVerb(report.AddedRows)} added.",
        $"{RowCountFormatter.FormatWithVerb(report.PresentRows)} already there.",
        $"{RowCountFormatter.FormatWithVerb(report.SupersededRows)} superseded by a newer write or delete.");
}

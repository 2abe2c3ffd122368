using DynamoKv.Engine.Storage.Backup;
using DynamoKv.Engine.Storage.Sqlite;
using DynamoKv.Web.Api.ImportExport;
using DynamoKv.Web.Hosting;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>Implements the 'backup' and 'restore' commands for node backups and cluster exports.</summary>
internal static class BackupCommands
{
    public static async Task<int> BackupAsync(AdminCommandContext call)
    {
        RejectEmptyValues(call, "out", "check", "url");
        if (call.GetOption("check") is { } existingPath)
        {
            return call.HasOption("out")
                ? throw new SettingException(
                    "--check and --out cannot be used together. --check only reads an "
                    + "existing file, and a file written with --out is verified automatically.")
                : await BackupVerifier.RunAsync(call, existingPath);
        }

        var isExport = call.HasOption("export");
        if (call.HasOption("prefix") && !isExport)
        {
            throw new SettingException("--prefix requires --export. A node backup always contains all of the node's keys.");
        }

        var target = call.GetOption("out") ?? throw new SettingException(
            $"The 'backup' command requires --out <file>. {SpellingSuggestions.FormatHelpHint("backup")}");
        if (call.HasOption("all"))
        {
            return isExport
                ? throw new SettingException("--export and --all cannot be used together. An export already covers the whole cluster.")
                : target == "-" ? throw new SettingException("--all writes one file per member. Specify a folder with --out.")
                : await ClusterBackup.WriteAsync(call, Path.GetFullPath(target));
        }

        using var output = BackupOutput.Open(call, target);
        long rows;
        try
        {
            rows = isExport
                ? await ClusterExport.WriteAsync(call, output)
                : (await DownloadNodeBackupAsync(call, call.Client, output, call.HasOption("partial"))).Rows;
        }
        catch (Exception error)
        {
            await output.WriteErrorLineAsync(error.Message);
            throw;
        }

        return await PrintSummaryAsync(call, "written", rows, output.Name, output.IsStandardOutput ? call.ErrorOutput : null);
    }

    /// <summary>Downloads a node's backup, and verifies it.</summary>
    /// <param name="isPartial">True to skip corrupt rows instead of failing.</param>
    public static async Task<BackupContents> DownloadNodeBackupAsync(
        AdminCommandContext call, AdminClient client, BackupOutput output, bool isPartial, NodeId? expectedNode = null)
    {
        var query = isPartial ? $"?{ExportStreamResult.AllowPartialQuery}" : "";
        using var response = await client.SendStreamingAsync(HttpMethod.Get, "/api/v1/backup" + query, null);
        var reader = new BackupReader(expectedNode);
        var rows = await output.SaveAsync(call, client, response, lines => reader.ReadRows(lines).LongCount());
        await call.WarnAsync(RestoreMessages.FormatShortfall(rows, reader.MissingRows, reader.CorruptRows));
        await call.WarnAsync(RestoreMessages.FormatRebuildWarning(reader.WasRebuilding, output.Name));
        return BackupContents.From(reader, rows);
    }

    /// <summary>
    /// Runs the 'restore' command. A node backup is merged into the database of a stopped node. An export is imported
    /// into a running cluster through the API.
    /// </summary>
    public static async Task<int> RestoreAsync(AdminCommandContext call)
    {
        RejectEmptyValues(call, "file", "data", "url");
        var file = call.GetOption("file") ?? throw new SettingException(
            $"The 'restore' command requires --file <file>. {SpellingSuggestions.FormatHelpHint("restore")}");
        if (Directory.Exists(file))
        {
            throw new SettingException(
                $"{file} is a folder. Specify one member's backup file, such as {Path.Combine(file, "node-1.backup")}.");
        }

        using var input = await BackupInput.OpenAsync(call, file);
        (var kind, file) = (input.Kind, input.Name);
        if (kind is BackupKind.Empty or BackupKind.Other && (call.HasOption("id") || call.SelectedUrl is null))
        {
            throw new SettingException(
                $"The file {file} {(kind == BackupKind.Empty ? "is empty" : "is not a backup or an export")}. "
                + "Specify a different file.");
        }

        if (kind == BackupKind.Empty)
        {
            throw new RestoreRefusedException(
                $"The file {file} is empty, so nothing was imported. Check the command that wrote it.");
        }

        var isBackup = kind == BackupKind.Node;
        if (call.HasOption(isBackup ? "overwrite" : "deleted-keys-may-return"))
        {
            throw new SettingException(isBackup
                ? $"--overwrite applies only to exports. {file} is a node backup, which is always merged with the existing data."
                : $"{RestoreMessages.OverrideOption} applies only to node backups, but {file} is a cluster export.");
        }

        if (!isBackup)
        {
            return call.SelectedUrl is null || call.HasOption("id")
                ? throw new SettingException(
                    $"{file} is a cluster export, not a node backup. Specify the cluster with --url, and omit --id.")
                : await ClusterImport.RunAsync(call, input);
        }

        if (call.HasOption("url") || call.GetOption("data") is not { } folder
            || !NodeId.TryParse(call.GetOption("id"), out var node))
        {
            throw new SettingException(
                $"{file} is a node backup. Stop the node, then specify it with --id and --data, and omit --url.");
        }

        return File.Exists(Path.Combine(folder, "replica.db"))
            ? throw new SettingException(
                $"{folder} is the folder of a single node. Set --data to "
                + "its parent folder, as you do when starting the node.")
            : await RestoreNodeAsync(call, input, node, folder);
    }

    private static async Task<int> RestoreNodeAsync(AdminCommandContext call, BackupInput input, NodeId node, string folder)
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

        var code = await PrintSummaryAsync(call, "merged", report.Rows, nodeFolder);
        await call.WarnAsync(RestoreMessages.FormatWarning(report, grace));
        await call.WarnAsync(RestoreMessages.FormatShortfall(report.Rows, report.MissingRows, report.CorruptRows));
        await call.WarnAsync(RestoreMessages.FormatRebuildWarning(report.WasRebuilding, input.Name));
        return code;
    }

    // An unset shell variable must not select the current folder or the default server.
    private static void RejectEmptyValues(AdminCommandContext call, params string[] options)
    {
        if (Array.Find(options, name => call.GetOption(name)?.Trim() is "") is { } empty)
        {
            throw new SettingException($"The value of --{empty} is empty. Specify a value.");
        }
    }

    private static async Task<int> PrintSummaryAsync(
        AdminCommandContext call, string outcome, long rows, string path, TextWriter? output = null)
    {
        var count = rows.ToString(CultureInfo.InvariantCulture);
        await (output ?? call.Output).WriteLineAsync(
            call.IsJsonOutput ? $"{{\"{outcome}\":{count}}}" : $"{RowCountFormatter.FormatWithVerb(rows)} {outcome}: {path}");
        return ExitCodes.Success;
    }
}

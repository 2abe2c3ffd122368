using DynamoKv.Engine.Storage.Backup;
using DynamoKv.Engine.Storage.Files;
using DynamoKv.Engine.Storage.Sqlite;
using DynamoKv.Web.Api.ImportExport;
using DynamoKv.Web.Hosting;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>Implements the 'backup' and 'restore' commands for node backups and cluster exports.</summary>
internal static class BackupCommands
{
    private const int CopyBufferSize = 128 * 1024;

    /// <summary>
    /// Runs the 'backup' command. The data is written to a temporary file, verified and then renamed, so the target
    /// file is never incomplete.
    /// </summary>
    public static async Task<int> BackupAsync(AdminCommandContext call)
    {
        if (call.GetOption("check") is { } existingPath)
        {
            return call.HasOption("out")
                ? throw new SettingException(
                    "--check and --out cannot be used together. --check only reads an "
                    + "existing file, and a file written with --out is verified automatically.")
                : await BackupVerifier.RunAsync(call, Path.GetFullPath(existingPath));
        }

        var isExport = call.HasOption("export");
        if (call.HasOption("partial") && !isExport)
        {
            throw new SettingException(
                "--partial requires --export. It is not needed with --all, which always skips unreachable members.");
        }

        if (call.HasOption("prefix") && !isExport)
        {
            throw new SettingException("--prefix requires --export. A node backup always contains all of the node's keys.");
        }

        var file = Path.GetFullPath(call.GetOption("out") ?? throw new SettingException(
            $"The 'backup' command requires --out <file>. {SpellingSuggestions.FormatHelpHint("backup")}"));
        if (call.HasOption("all"))
        {
            return isExport
                ? throw new SettingException("--export and --all cannot be used together. An export already covers the whole cluster.")
                : await ClusterBackup.WriteAsync(call, file);
        }

        if (Directory.Exists(file))
        {
            throw new SettingException(
                $"{file} is a folder. Specify a file, or use --all to back up every member into the folder.");
        }

        WritableFolder.EnsureWritable(Path.GetDirectoryName(file) ?? file, "--out");
        if (File.Exists(file) && BackupFileReader.DetectKind(file) == BackupKind.Other)
        {
            throw new SettingException($"The file {file} already exists and is not a backup. Specify a different file.");
        }

        var rows = isExport ? await ClusterExport.WriteAsync(call, file) : await DownloadNodeBackupAsync(call, call.Client, file);
        return await PrintSummaryAsync(call, "written", rows, file);
    }

    /// <summary>Downloads a node's backup to a file and returns the number of rows.</summary>
    public static async Task<long> DownloadNodeBackupAsync(AdminCommandContext call, AdminClient client, string file)
    {
        using var response = await client.SendStreamingAsync(HttpMethod.Get, "/api/v1/backup", null);
        return await SaveVerifiedAsync(call, client, response, file, NodeBackup.Verify);
    }

    /// <summary>
    /// Downloads a response to a temporary file, verifies the file and renames it to the target. Returns the number of
    /// rows.
    /// </summary>
    public static async Task<long> SaveVerifiedAsync(
        AdminCommandContext call, AdminClient client, HttpResponseMessage response, string file, Func<IEnumerable<string>, long> verifyAndCountRows)
    {
        var temporary = $"{file}.{Environment.ProcessId.ToString(CultureInfo.InvariantCulture)}.part";
        try
        {
            await DownloadToFileAsync(client, response, temporary);
            var rows = verifyAndCountRows(File.ReadLines(temporary));
            if (File.Exists(file) && BackupFileReader.FindOverwriteProblem(file, temporary) is { } reason)
            {
                AtomicFile.Rename(file, $"{file}.previous");
                await call.WarnAsync($"The existing file was kept as {file}.previous because it {reason}.");
            }

            AtomicFile.Rename(temporary, file);
            return rows;
        }
        finally
        {
            File.Delete(temporary); // Does nothing if the file was renamed.
        }
    }

    /// <summary>
    /// Runs the 'restore' command. A node backup is merged into the database of a stopped node. An export is imported
    /// into a running cluster through the API.
    /// </summary>
    public static async Task<int> RestoreAsync(AdminCommandContext call)
    {
        var file = Path.GetFullPath(call.GetOption("file") ?? throw new SettingException(
            $"The 'restore' command requires --file <file>. {SpellingSuggestions.FormatHelpHint("restore")}"));
        if (Directory.Exists(file))
        {
            throw new SettingException(
                $"{file} is a folder. Specify one member's backup file, such as {Path.Combine(file, "node-1.backup")}.");
        }

        var kind = BackupFileReader.DetectKind(file);
        if (kind is BackupKind.Empty or BackupKind.Other && (call.HasOption("id") || !call.HasOption("url")))
        {
            throw new SettingException(
                $"The file {file} {(kind == BackupKind.Empty ? "is empty" : "is not a backup or an export")}. "
                + "Specify a different file.");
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
            return call.GetOption("url") is null || call.HasOption("id")
                ? throw new SettingException(
                    $"{file} is a cluster export, not a node backup. Specify the cluster with --url, and omit --id.")
                : await ClusterImport.RunAsync(call, file);
        }

        if (call.GetOption("id") is not { } id || call.GetOption("data") is not { } folder || !NodeId.TryParse(id, out var node))
        {
            throw new SettingException($"{file} is a node backup. Stop the node, then specify it with --id and --data.");
        }

        return File.Exists(Path.Combine(folder, "replica.db"))
            ? throw new SettingException(
                $"{folder} is the folder of a single node. Set --data to "
                + "its parent folder, as you do when starting the node.")
            : await RestoreNodeAsync(call, file, node, folder);
    }

    private static async Task<int> RestoreNodeAsync(AdminCommandContext call, string file, NodeId node, string folder)
    {
        var nodeFolder = Path.Combine(folder, node.Value);
        WritableFolder.Prepare(nodeFolder, "--data");
        var grace = NodeOptions.AllFeatures.Reaping!.Grace;
        var now = Instant.Zero + (TimeProvider.System.GetUtcNow() - DateTimeOffset.UnixEpoch);
        using var stores = new SqliteStoreFactory(folder);
        var report = NodeBackup.Restore(
            stores, node, BackupFileReader.ReadNonBlankLines(file), VersionRules.For(NodeOptions.AllFeatures.VersionMode),
            new RestoreTerms(now, grace, call.HasOption("deleted-keys-may-return")));
        if (!report.IsRestored)
        {
            throw new RestoreRefusedException(RestoreMessages.FormatRejection(report, grace));
        }

        var code = await PrintSummaryAsync(call, "merged", report.Rows, nodeFolder);
        await call.WarnAsync(RestoreMessages.FormatWarning(report, grace));
        return code;
    }

    private static async Task DownloadToFileAsync(AdminClient client, HttpResponseMessage response, string temporary)
    {
        var options = new FileStreamOptions { Mode = FileMode.Create, Access = FileAccess.Write, BufferSize = CopyBufferSize };
        if (!OperatingSystem.IsWindows())
        {
            // Restrict access, because the file contains all stored data.
            options.UnixCreateMode = UnixFileMode.UserRead | UnixFileMode.UserWrite;
        }

        try
        {
            await using var target = new FileStream(temporary, options);
            await using var source = await response.Content.ReadAsStreamAsync();
            await source.CopyToAsync(target, CopyBufferSize);
            await target.FlushAsync();
            target.Flush(flushToDisk: true);
        }
        catch (Exception error) when (error is HttpRequestException or HttpIOException)
        {
            throw ExportErrorLine.ParseOrNull(File.ReadLines(temporary).LastOrDefault()) is { } exportError
                ? new RequestRejectedException($"{exportError.Error} Nothing was written.")
                : new ServerUnreachableException(
                    $"The connection to {client.Url} was lost during the download. Nothing was written. {error.Message}");
        }
    }

    private static async Task<int> PrintSummaryAsync(AdminCommandContext call, string outcome, long rows, string path)
    {
        var count = rows.ToString(CultureInfo.InvariantCulture);
        await call.Output.WriteLineAsync(call.IsJsonOutput ? $"{{\"{outcome}\":{count}}}" : $"{RowCountFormatter.FormatWithVerb(rows)} {outcome}: {path}");
        return ExitCodes.Success;
    }
}

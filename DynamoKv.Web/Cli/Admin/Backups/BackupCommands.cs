using DynamoKv.Engine.Storage.Backup;
using DynamoKv.Web.Api.ImportExport;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>Implements the 'backup' command for node backups and cluster exports.</summary>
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

        if (call.HasOption("one-member") && (isExport || call.HasOption("all")))
        {
            throw new SettingException("--one-member cannot be used with --all or --export, which save every key.");
        }

        var target = call.GetOption("out") ?? throw new SettingException(
            $"The 'backup' command requires --out <file>. {SpellingSuggestions.FormatHelpHint("backup")}");
        BackupWriteErrors.SurviveFileSizeLimit();
        if (call.HasOption("all"))
        {
            return isExport
                ? throw new SettingException("--export and --all cannot be used together. An export already covers the whole cluster.")
                : target == "-" ? throw new SettingException("--all writes one file per member. Specify a folder with --out.")
                : await ClusterBackup.WriteAsync(call, Path.GetFullPath(target));
        }

        using var output = BackupOutput.Open(call, target);
        var confirmations = new List<BackupConfirmation>();
        long rows;
        try
        {
            rows = isExport
                ? await ClusterExport.WriteAsync(call, output)
                : (await DownloadNodeBackupAsync(call, call.Client, output, confirmations, call.HasOption("partial")))
                    .Rows;
        }
        catch (Exception error)
        {
            await output.WriteErrorLineAsync(error.Message);
            throw;
        }

        await ConfirmAsync(call, confirmations);
        return await PrintSummaryAsync(call, "written", rows, output.Name, output.IsStandardOutput ? call.ErrorOutput : null);
    }

    /// <summary>Downloads a node's backup, and verifies it.</summary>
    /// <param name="confirmations">Receives the confirmation to send once the whole command has succeeded.</param>
    /// <param name="isPartial">True to skip corrupt rows instead of failing.</param>
    public static async Task<BackupContents> DownloadNodeBackupAsync(
        AdminCommandContext call, AdminClient client, BackupOutput output, List<BackupConfirmation> confirmations,
        bool isPartial, NodeId? expectedNode = null)
    {
        var query = isPartial ? $"?{ExportStreamResult.AllowPartialQuery}" : "";
        using var response = await client.GetStreamingAsync(
            "/api/v1/backup" + query, (BackupConfirmationHeader.Name, "true"));
        var reader = new BackupReader(expectedNode);
        var rows = await output.SaveAsync(
            call, client, response, lines => reader.ReadRows(lines).LongCount(),
            call.HasOption("all") || call.HasOption("one-member") ? null : RequireEveryKey);
        await call.WarnAsync(RestoreMessages.FormatShortfall(rows, reader.MissingRows, reader.CorruptRows));
        await call.WarnAsync(RestoreMessages.FormatRebuildWarning(reader.WasRebuilding, output.Name));
        if (BackupConfirmation.From(client, response) is { } confirmation)
        {
            confirmations.Add(confirmation);
        }

        return BackupContents.From(reader, rows);
    }

    // Checks the header before it is saved, because a pipe cannot take it back.
    private static IEnumerable<string> RequireEveryKey(IEnumerable<string> lines) => lines.Select((line, index) =>
        index == 0 && BackupFileReader.ReadField(line, BackupLineFormatter.RingField) is { } ring
        && BackupFileReader.ReadField(line, BackupLineFormatter.ReplicationFactorField) is { } replicas
        && BackupContents.DescribeShare(ring.GetString(), replicas.GetInt64()) is { } share
            ? throw new RequestRejectedException(
                $"{share} Nothing was saved. To save every key, use --all with a folder, or --export. To save only "
                + "this member, add --one-member.")
            : line);

    public static async Task ConfirmAsync(AdminCommandContext call, List<BackupConfirmation> confirmations)
    {
        foreach (var confirmation in confirmations)
        {
            await confirmation.SendAsync(call);
        }
    }

    // An unset shell variable must not select the current folder or the default server.
    public static void RejectEmptyValues(AdminCommandContext call, params string[] options)
    {
        if (Array.Find(options, name => call.GetOption(name)?.Trim() is "") is { } empty)
        {
            throw new SettingException($"The value of --{empty} is empty. Specify a value.");
        }
    }

    public static async Task<int> PrintSummaryAsync(
        AdminCommandContext call, string outcome, long rows, string path, TextWriter? output = null)
    {
        var count = rows.ToString(CultureInfo.InvariantCulture);
        await (output ?? call.Output).WriteLineAsync(
            call.IsJsonOutput ? $"{{\"{outcome}\":{count}}}" : $"{RowCountFormatter.FormatWithVerb(rows)} {outcome}: {path}");
        return ExitCodes.Success;
    }
}

using DynamoKv.Engine.DataApi;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>
/// Implements the 'restore' command. It imports a backup or an export into a running cluster through the API, or
/// merges one member's backup into that member's database.
/// </summary>
internal static class RestoreCommand
{
    public const string ExitCodeNote =
        "\n  4   The import is incomplete, because it skipped missing keys that may have been deleted, or kept keys"
        + "\n      whose deletes the source has reaped.";

    private static readonly string[] ImportOptions =
        ["overwrite", "prefix", "dry-run", "changed-from", "changed-until", "partial"];

    public static async Task<int> RunAsync(AdminCommandContext call)
    {
        BackupCommands.RejectEmptyValues(call, "file", "data", "url");
        var file = call.GetOption("file") ?? throw new SettingException(
            $"The 'restore' command requires --file <file>. {SpellingSuggestions.FormatHelpHint("restore")}");
        if (call.GetOption("prefix") is "")
        {
            throw new SettingException("The value of --prefix is empty. To select every key, omit the option.");
        }

        var period = UndoPeriod.ParseOptions(call);
        if (file != "-" && Directory.Exists(file))
        {
            return SelectsRunningCluster(call)
                ? await ImportBackupAsync(call, period, undo => BackupImportSource.OpenFolderAsync(call, file, undo))
                : throw new SettingException(
                    $"{file} is a folder. To import it into a running cluster, specify --url, and omit --id and "
                    + "--data. To restore a stopped node, specify that member's file, such as "
                    + $"{Path.Combine(file, "node-1.backup")}.");
        }

        using var input = await BackupInput.OpenAsync(call, file, isReadTwice: SelectsRunningCluster(call));
        return await (input.Kind switch
        {
            BackupKind.Node when SelectsRunningCluster(call) =>
                ImportBackupAsync(call, period, undo => Task.FromResult(BackupImportSource.OpenFile(call, input, undo))),
            BackupKind.Node => RestoreStoppedNodeAsync(call, input),
            BackupKind.Empty or BackupKind.Other when call.HasOption("id") || call.SelectedUrl is null =>
                throw new SettingException(
                    $"The file {input.Name} "
                    + (input.Kind == BackupKind.Empty ? "is empty" : "is not a backup or an export")
                    + ". Specify a different file."),
            BackupKind.Empty => throw new RestoreRefusedException(
                $"The file {input.Name} is empty, so nothing was imported. Check the command that wrote it."),
            BackupKind.Export or BackupKind.Other or _ => ImportExportAsync(call, input, period),
        });
    }

    // The environment's URL does not count, because a forgotten --id would then write to a running cluster.
    private static bool SelectsRunningCluster(AdminCommandContext call) =>
        call.HasOption("url") && !call.HasOption("id") && !call.HasOption("data");

    private static Task<int> ImportBackupAsync(
        AdminCommandContext call, ChangePeriod? period, Func<UndoPeriod?, Task<BackupImportSource>> open) =>
        ClusterImport.RunAsync(call, period, async undo => await open(undo));

    private static Task<int> ImportExportAsync(AdminCommandContext call, BackupInput input, ChangePeriod? period)
    {
        if (call.SelectedUrl is null || call.HasOption("id"))
        {
            throw new SettingException(
                $"{input.Name} is a cluster export, not a node backup. Specify the cluster with --url, and omit --id.");
        }

        return ClusterImport.RunAsync(
            call, period, async undo => await ExportImportSource.OpenAsync(call, input, undo));
    }

    private static Task<int> RestoreStoppedNodeAsync(AdminCommandContext call, BackupInput input)
    {
        if (call.HasOption("url") || call.GetOption("data") is not { } folder
            || !NodeId.TryParse(call.GetOption("id"), out var node))
        {
            throw new SettingException(
                $"{input.Name} is a node backup. To restore a stopped node, specify --id and --data, and omit --url. "
                + "To import it into a running cluster, specify only --url, on the command line.");
        }

        if (Array.Find(ImportOptions, call.HasOption) is { } option)
        {
            throw new SettingException(
                $"--{option} applies only to an import into a running cluster, which --url selects. A stopped node "
                + "always merges the whole backup with its data.");
        }

        return File.Exists(Path.Combine(folder, "replica.db"))
            ? throw new SettingException(
                $"{folder} is the folder of a single node. Set --data to "
                + "its parent folder, as you do when starting the node.")
            : NodeRestore.RunAsync(call, input, node, folder);
    }
}

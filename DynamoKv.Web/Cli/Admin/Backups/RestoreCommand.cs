using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Web.Cli.Admin.Backups;

/// <summary>Implements the 'restore' command.</summary>
internal static class RestoreCommand
{
    /// <summary>
    /// Runs the 'restore' command. A node backup is merged into the database of a stopped node. An export is imported
    /// into a running cluster through the API.
    /// </summary>
    public static async Task<int> RunAsync(AdminCommandContext call)
    {
        BackupCommands.RejectEmptyValues(call, "file", "data", "url");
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
            : await NodeRestore.RunAsync(call, input, node, folder);
    }
}

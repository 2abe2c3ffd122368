using DynamoKv.Engine.Storage.Sqlite;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Web.Cli.Admin;

/// <summary>The 'compact' command, which shrinks the database of a stopped node.</summary>
internal static class CompactCommand
{
    public static AdminCommand Create() => new(
        "compact", "Shrink a stopped node's database, and let it return free space automatically from then on.", RunAsync,
        CliOptions.CreateString("--id", "value", "Name of the stopped node. Required."),
        CliOptions.CreateString("--data", "folder", "Data folder of the stopped node. Default: the same as for 'node'."));

    private static async Task<int> RunAsync(AdminCommandContext call)
    {
        var files = NodeId.TryParse(call.GetOption("id"), out var node)
            ? new StoreFiles(call.GetOption("data") ?? call.DefaultDataFolder, node)
            : throw new SettingException("The 'compact' command requires a node name, such as --id node-1.");
        var before = File.Exists(files.Database)
            ? GetSize(files)
            : throw new SettingException($"The database {files.Database} does not exist. Check --id and --data.");
        var after = FolderOwner.Preserve(files.Folder, () => Compact(files));
        await call.Output.WriteLineAsync(call.IsJsonOutput
            ? $"{{\"bytes_before\":{before},\"bytes_after\":{after}}}"
            : FormattableString.Invariant($"Compacted {files.Database} from {before:N0} to {after:N0} bytes."));
        return ExitCodes.Success;
    }

    private static long Compact(StoreFiles files)
    {
        try
        {
            using var store = SqliteStoreOpener.Open(files, SqliteStoreOptions.Default);
            store.Compact();
        }
        catch (StoreFullException full)
        {
            throw new StoreFullException(
                full.Message
                + FormattableString.Invariant($" Compaction needs up to {2 * GetSize(files):N0} free bytes ")
                + "for two copies of the data. A running node reuses the space of deleted keys without compaction.",
                full);
        }

        return GetSize(files);
    }

    private static long GetSize(StoreFiles files) =>
        new[] { files.Database, files.WriteAheadLog }.Where(File.Exists).Sum(path => new FileInfo(path).Length);
}

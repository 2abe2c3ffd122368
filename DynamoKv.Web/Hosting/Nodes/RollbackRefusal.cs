using DynamoKv.Engine.Storage.Files;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Web.Hosting.Nodes;

/// <summary>
/// Records in a node's folder that the node refused an old copy of its disk, so that a restart cannot undo the refusal
/// while the peer that revealed the rollback is down.
/// </summary>
internal static class RollbackRefusal
{
    private const string FileName = "rollback-refused.txt";

    /// <summary>Stores the refusal and returns its message.</summary>
    public static string Record(NodeSettings settings, NodeId peer)
    {
        var message = $"Node {settings.Id} was started from an old copy of its disk: {peer} remembers a later "
            + "state, and the cluster has since reaped tombstones. The node stopped, because deleted keys could "
            + $"reappear on all members. No data was removed. Move {settings.NodeFolder} aside and restart the node "
            + "with --seeds to rebuild it. If that folder may hold the only copy of a write, restart the node once "
            + "with --deleted-keys-may-return instead.";
        try
        {
            if (GetPath(settings) is { } path)
            {
                AtomicFile.Write(path, message);
            }

            return message;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            return $"{message} This refusal could not be saved: {error.Message}";
        }
    }

    /// <summary>Repeats a stored refusal, or removes it if the operator has overridden it.</summary>
    /// <exception cref="SettingException">The node must not start.</exception>
    public static void Enforce(NodeSettings settings)
    {
        if (GetPath(settings) is not { } path || !File.Exists(path))
        {
            return;
        }

        if (!settings.DeletedKeysMayReturn)
        {
            throw new SettingException($"{path} records an earlier refusal. {File.ReadAllText(path)}");
        }

        File.Delete(path);
    }

    private static string? GetPath(NodeSettings settings) =>
        settings.NodeFolder is { } folder ? Path.Combine(folder, FileName) : null;
}

using DynamoKv.Engine.Storage.Files;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Web.Hosting;

/// <summary>Checks that a folder is writable before starting work that would otherwise fail partway.</summary>
internal static class WritableFolder
{
    /// <summary>Creates and checks the server's data folder, unless all data is stored in memory.</summary>
    public static void PrepareDataFolder(ServerOptions options)
    {
        if (options.DataFolder is not { } folder)
        {
            return;
        }

        try
        {
            Prepare(folder, "--data");
        }
        catch (SettingException full) when (options.Node is not null && full.InnerException is { } cause && DiskErrors.IsFull(cause))
        {
            // A full disk is not fatal: the node waits for free space and reports the problem at /health/ready.
        }
    }

    /// <summary>Creates the folder if necessary, and checks that it is writable.</summary>
    /// <param name="option">The command-line option that selects the folder.</param>
    public static void Prepare(string folder, string option) =>
        ProbeWriteAccess(folder, option, () => DirectorySync.Create(folder));

    public static void EnsureWritable(string folder, string option) => ProbeWriteAccess(folder, option, () => { });

    private static void ProbeWriteAccess(string folder, string option, Action prepare)
    {
        try
        {
            prepare();
            var probe = Path.Combine(folder, $".dynamokv-{Guid.NewGuid():N}");
            using var file = new FileStream(probe, FileMode.CreateNew, FileAccess.Write, FileShare.None, 1, FileOptions.DeleteOnClose);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            throw new SettingException(
                DiskErrors.IsReadOnly(error)
                    ? $"The folder '{Path.GetFullPath(folder)}' is on a read-only volume. "
                        + $"Choose a different folder with {option}, or mount the volume as writable."
                    : error is DirectoryNotFoundException && Directory.Exists(FindExistingAncestor(Path.GetFullPath(folder)))
                    ? $"The folder '{Path.GetFullPath(folder)}' does not exist. "
                        + $"Create it, or choose a different folder with {option}."
                    : $"Cannot write to the folder '{Path.GetFullPath(folder)}'. Choose a different "
                        + $"folder with {option}, or grant the current user write access. ({error.Message})",
                error);
        }
    }

    // Returns the longest prefix of the path that exists, which may be a file.
    private static string? FindExistingAncestor(string? path) => path is null || Path.Exists(path) ? path : FindExistingAncestor(Path.GetDirectoryName(path));
}

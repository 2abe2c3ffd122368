using DynamoKv.Engine.Storage.Files;

namespace DynamoKv.Web.Hosting;

/// <summary>
/// Finds out whether a folder can be written to before anything begins that would end in the middle for it.
/// </summary>
internal static class WritableFolder
{
    /// <summary>
    /// Prepares the folder in which a server is going to keep its data; none where all of it is kept in memory.
    /// </summary>
    /// <exception cref="SettingException">When nothing can be written there; says what to do.</exception>
    public static void PrepareFor(ServerOptions options)
    {
        var folder = options.Node is { } node ? node.OwnFolder
            : options.Simulation.StoresInMemory ? null
            : options.Simulation.DataFolder ?? ServerFolder.StandardRoot();
        if (folder is null)
        {
            return;
        }

        try
        {
            Prepare(folder, "--data");
        }
        catch (SettingException full) when (options.Node is not null && full.InnerException is { } cause && DiskErrors.IsFull(cause))
        {
            // A node waits until there is room, and says so at /health/ready.
        }
    }

    /// <summary>Makes the folder where it is missing, and tries it.</summary>
    /// <param name="folder">The folder.</param>
    /// <param name="word">What names another one, as people type it.</param>
    /// <exception cref="SettingException">When nothing can be written there; says what to do.</exception>
    public static void Prepare(string folder, string word) =>
        Try(folder, word, () => Directory.CreateDirectory(folder));

    /// <summary>Tries a folder that has to be there.</summary>
    /// <inheritdoc cref="Prepare"/>
    public static void Check(string folder, string word) => Try(folder, word, () => { });

    private static void Try(string folder, string word, Action before)
    {
        try
        {
            before();
            var probe = Path.Combine(folder, $".dynamokv-{Guid.NewGuid():N}");
            using var file = new FileStream(probe, FileMode.CreateNew, FileAccess.Write, FileShare.None, 1, FileOptions.DeleteOnClose);
        }
        catch (Exception failed) when (failed is IOException or UnauthorizedAccessException)
        {
            throw new SettingException(
                DiskErrors.IsReadOnly(failed)
                    ? $"The folder '{Path.GetFullPath(folder)}' is on a read-only volume. "
                        + $"Choose a different folder with {word}, or mount the volume as writable."
                    : failed is DirectoryNotFoundException && Directory.Exists(NearestOf(Path.GetFullPath(folder)))
                    ? $"The folder '{Path.GetFullPath(folder)}' does not exist. "
                        + $"Create it, or choose a different folder with {word}."
                    : $"Cannot write to the folder '{Path.GetFullPath(folder)}'. Choose a different "
                        + $"folder with {word}, or grant the current user write access. ({failed.Message})",
                failed);
        }
    }

    // The longest part of a path that is there; it may be a file.
    private static string? NearestOf(string? path) => path is null || Path.Exists(path) ? path : NearestOf(Path.GetDirectoryName(path));
}

// Creates and deletes the storage for the nodes of simulated runs.
using DynamoKv.Web.Sessions.Hosting;

namespace DynamoKv.Web.Sessions.Simulation;

/// <summary>Gives each run separate storage, either in memory or as one database per node. Thread-safe.</summary>
public sealed class RunStorageManager : IDisposable
{
    private readonly ServerFolder? _folder;
    private readonly Func<string, IStoreFactory>? _openStores;
    private int _nextSuffix;

    /// <summary>Acquires a data folder for this server unless rows are stored in memory.</summary>
    /// <param name="openStores">
    /// Opens the databases in a run's folder; null stores rows in memory. Injected so that the WebAssembly build does
    /// not depend on SQLite.
    /// </param>
    /// <exception cref="IOException">The data folder cannot be created or written.</exception>
    public RunStorageManager(SimulationOptions options, Func<string, IStoreFactory>? openStores = null)
    {
        (_openStores, _folder) = (openStores, options.StoresInMemory || openStores is null ? null : ServerFolder.Acquire(options.DataFolder ?? ServerFolder.GetDefaultRoot()));
    }

    /// <summary>True if this server resumes the main run; false if another server is using the data folder.</summary>
    internal bool OwnsMainRun => _folder?.HoldsMainLock ?? true;

    /// <summary>Creates empty stores for a run, even if an earlier run with the same name still has a folder.</summary>
    internal RunStorage Create(string run)
    {
        if (_folder is null)
        {
            return RunStorage.CreateInMemory();
        }

        var folder = Path.Combine(_folder.Path, run);
        while (Directory.Exists(folder))
        {
            folder = Path.Combine(_folder.Path, string.Create(CultureInfo.InvariantCulture, $"{run}.{Interlocked.Increment(ref _nextSuffix)}"));
        }

        return new RunStorage(_openStores!(folder), folder);
    }

    /// <summary>Deletes the folder of a closed run. Does nothing for an in-memory run.</summary>
    internal static void Delete(string? folder)
    {
        if (Directory.Exists(folder))
        {
            try
            {
                Directory.Delete(folder, recursive: true);
            }
            catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
            {
                // An external tool may have a database open. The next startup deletes what remains.
            }
        }
    }

    public void Dispose() => _folder?.Dispose();
}

/// <summary>The store factory for one run and its database folder, which is null for in-memory stores.</summary>
internal sealed record RunStorage(IStoreFactory Stores, string? Folder)
{
    public static RunStorage CreateInMemory() => new(new MemoryStoreFactory(), null);
}

using DynamoKv.Engine.Archive.Runs;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Sessions.Archive;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.Sessions.Simulation;
using Microsoft.Extensions.Logging.Abstractions;

namespace DynamoKv.Tests.Sessions;

/// <summary>A test harness that hosts in-memory runs on a manually advanced clock.</summary>
internal sealed class SessionTestHarness : IDisposable
{
    private readonly RunStorageManager _storageManager;

    /// <param name="usesCarts">
    /// True for the product's default run, instead of the small demo that starts at time 0.
    /// </param>
    public SessionTestHarness(SimulationOptions? options = null, RunArchive? archive = null, bool usesCarts = false)
    {
        var effectiveOptions = (options ?? new SimulationOptions { Speed = 1 }) with
        {
            StoresInMemory = true,
            DefaultScenario = usesCarts ? CartsScenario.Create : (seed, quorum, _) => DemoFile.Create(seed, quorum),
        };
        _storageManager = new RunStorageManager(effectiveOptions);
        var storedRuns = archive is null ? null : new RunArchiveService(archive, effectiveOptions.Retention, Time, NullLogger<RunArchiveService>.Instance);
        Runs = new RunRegistry(effectiveOptions, _storageManager, Time, NullLogger<RunRegistry>.Instance, observer: null, storedRuns);
    }

    public ManualTimeProvider Time { get; } = new();

    public RunRegistry Runs { get; }

    public IClusterSession Main => Runs.Main;

    public IRunControls Controls => Runs.Main.Controls!;

    public static NodeId NodeA { get; } = new("A");

    public static ClientRequest CreatePut(string key, string value) =>
        new ClientRequest.Put(default, Key.Of(key), RequestOptions.None, WriteContent.Text(value), null, false);

    public static ClientRequest CreateGet(string key) => new ClientRequest.Get(default, Key.Of(key), RequestOptions.None);

    public Task<ClientResponse> SubmitAsync(ClientRequest request, NodeId? via = null) =>
        Main.SubmitAsync(via, request, CancellationToken.None);

    /// <summary>Waits for work on another thread, with a timeout that is long enough for a busy machine.</summary>
    public static Task<T> WithTimeout<T>(Task<T> task) => task.WaitAsync(Eventually.Timeout);

    public static Task WithTimeout(Task task) => task.WaitAsync(Eventually.Timeout);

    public void Dispose()
    {
        Runs.Dispose();
        _storageManager.Dispose();
    }
}

using DynamoKv.Engine.Archive.Runs;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Tests.Sessions;

/// <summary>A run registry stub whose main run never finishes restoring after a server restart.</summary>
internal sealed class ResumingRunRegistryStub(TimeProvider time) : IRunRegistry, IDisposable
{
    private static readonly StoredRun SampleStoredRun = new()
    {
        Id = 1,
        Title = "small",
        Seed = 1,
        Engine = "1.0",
        BegunAt = DateTimeOffset.UnixEpoch,
        KeptAt = DateTimeOffset.UnixEpoch,
        Interventions = 0,
        Steps = 10,
        Now = new Instant(1_000),
        Events = 20,
        LogHash = "abc",
    };

    public RestoringRun Run { get; } = new(SampleStoredRun, ScenarioReader.Require("dynamokv: 1\nname: small\nuntil: 1s\n"), time);

    public IClusterSession Main => Run;

    public IReadOnlyList<IClusterSession> All => [Run];

    public IClusterSession? Find(string name) => name == Run.Name ? Run : null;

    public IClusterSession Create(ulong? seed) => throw new NotSupportedException();

    public IClusterSession Create(ScenarioFile file, ulong? seed) => throw new NotSupportedException();

    public IClusterSession CreateAtEvent(ScenarioFile file, long eventCount, ReplayMonitor monitor) =>
        throw new NotSupportedException();

    public void Dispose() => Run.Dispose();
}

// Tests that every request succeeds during membership changes in a fault-free cluster. Random runs check only that
// responses are correct, not that every request succeeds.
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation;

public sealed class MembershipChangeUnderLoadTests
{
    private static readonly NodeId A = new("A"), B = new("B"), C = new("C"), F = new("F");

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Join_and_leave_under_load_cause_no_failed_requests_or_missed_writes(bool isBulk) =>
        Assert.Empty(Enumerable.Range(1, 8).SelectMany(seed => FindProblems((ulong)seed, isBulk).Select(problem => $"seed {seed}: {problem}")));

    private static List<string> FindProblems(ulong seed, bool isBulk)
    {
        using var run = StartRun(CreateBusyScenario(seed, isBulk));
        run.RunFor(5_000);
        Assert.Equal([A, B, F], run.Inspect(A)!.Placement!.Current.Members.Select(member => member.Id));
        var responses = run.GetEvents<TraceEvent.ClientAnswered>().Select(answered => answered.Response).ToList();
        Assert.True(responses.Count > 1_000, $"Only {responses.Count} requests were answered.");
        var failed = responses.Where(response => response is not (ClientResponse.Stored or ClientResponse.Read or ClientResponse.NothingToDelete));
        var rows = new[] { A, B, F }.SelectMany(run.Rows).CountBy(row => (row.Key, row.Value));
        return [.. failed.Select(response => $"{response}"), .. rows.Where(row => row.Value != 3).Select(row => $"{row.Key} has {row.Value} copies")];
    }

    // Read repair and anti-entropy are disabled so that they cannot hide a missed write.
    private static Scenario CreateBusyScenario(ulong seed, bool isBulk) => FiveNodeScenario with
    {
        Seed = seed,
        Members = [.. FiveNodeScenario.Members.Take(3)],
        Node = new NodeOptions
        {
            Gossip = new GossipOptions { Every = Ms(100) },
            Transfers = new TransferOptions { RetryAfter = Ms(100) },
            Handoff = new HandoffOptions { DeliverEvery = Ms(500) },
            ReadRepair = ReadRepairMode.Off,
        },
        Network = new NetworkOptions { Latency = Latency.Uniform(Ms(1), Ms(10)), IsFifo = true },
        Disk = new DiskOptions { CommitLatency = Latency.Constant(Ms(2)) },
        Profile = isBulk
            ? new(ProtocolFeatures.RequestBatching | ProtocolFeatures.BulkPuts | ProtocolFeatures.SendBeforeCommit)
            : ProtocolProfile.Plain,
        Workload = new WorkloadOptions
        {
            Clients = 40,
            OperationsPerSecond = 800,
            Keys = [.. Enumerable.Range(0, 1_000).Select(number => Key.Of($"key-{number}"))],
            DeleteShare = 0.1,
            Stop = AtMs(2_500),
        },
        Timeline = [new TimedAction(AtMs(300), new JoinAction(F, 8)), new TimedAction(AtMs(1_500), new LeaveAction(C))],
    };
}

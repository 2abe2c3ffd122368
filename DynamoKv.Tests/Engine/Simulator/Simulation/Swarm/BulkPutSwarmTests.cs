// Runs randomized fault tests on nodes that use bulk puts and digest reads.
using DynamoKv.Engine.Simulation.Swarm;

namespace DynamoKv.Tests.Simulation.Swarm;

public sealed class BulkPutSwarmTests
{
    private const int SeedCount = 30;

    [Slow]
    [Fact]
    public void Bulk_puts_preserve_all_invariants_even_when_rows_are_rejected()
    {
        var failures = new List<string>();
        var responses = new List<Message.BulkPutAnswered>();
        var (matches, escaped, mixed) = (0, 0, 0);
        for (var seed = 1UL; seed <= SeedCount; seed++)
        {
            var outcome = SwarmKind.BulkWrites.RunSeed(seed, SwarmProfile.Mixed);
            var sent = outcome.Log.Select(entry => entry.What).OfType<WorldEvent.MessageSent>();
            responses.AddRange(sent.Select(one => one.Message).OfType<Message.BulkPutAnswered>());
            mixed += sent.Count(one => one.Message is Message.BulkPut put && put.Rows.Any(row => row.Entry is not null));
            matches += sent.Count(one => one.Message is Message.ReplicaGetMatched);
            var crashEvents = outcome.Log.Where(entry => entry.What is WorldEvent.NodeCrashed { Loss: CrashLoss.Unsynced }).Select(entry => entry.Number).ToHashSet();
            escaped += outcome.Log.Count(entry => entry.What is WorldEvent.MessageSent { Message: Message.ReplicaPut or Message.BulkPut } && crashEvents.Contains(entry.Cause));
            if (outcome.FailureReport is { } report)
            {
                failures.Add(report);
            }
        }

        ProblemAssert.None(failures);
        Assert.True(responses.Count > SeedCount * 20, $"Only {responses.Count} bulk puts were answered.");
        Assert.True(matches > SeedCount * 20, $"Only {matches} gets were answered by a digest.");
        Assert.True(escaped > SeedCount / 2, $"Only {escaped} writes were sent ahead of a commit that was lost.");
        Assert.True(mixed > SeedCount, $"Only {mixed} bulk puts mixed entry nodes.");
        var reasons = responses.SelectMany(response => response.Refused).Select(row => row.Reason).Distinct().Order();
        Assert.Equal([RefusalReason.DiskFull, RefusalReason.StaleRing], reasons);
    }

    [Slow]
    [Fact]
    public void Bulk_deletes_and_puts_if_absent_preserve_all_invariants()
    {
        var (failures, deletes, creates) = (new List<string>(), 0, 0);
        var seeds = Enumerable.Range(1, int.MaxValue).Select(seed => (ulong)seed)
            .Where(BulkScenarioGenerator.HasBursts);
        foreach (var seed in seeds.Take(SeedCount))
        {
            var outcome = SwarmKind.BulkWrites.RunSeed(seed, SwarmProfile.Production);
            var events = outcome.Log.Select(entry => entry.What).ToList();
            var shared = events.OfType<WorldEvent.MessageSent>().Select(sent => sent.Message).OfType<Message.BulkPut>()
                .SelectMany(bulk => bulk.Rows.Select(row => row.GetOperation(bulk.Operation)))
                .ToHashSet();
            var requests = events.OfType<TraceEvent.RequestEntered>().Select(entered => entered.Request)
                .Where(request => shared.Contains(request.Operation)).ToList();
            deletes += requests.Count(request => request is ClientRequest.Delete { Context: null });
            creates += requests.Count(request => request is ClientRequest.Put { OnlyIfAbsent: true });
            if (outcome.FailureReport is { } report)
            {
                failures.Add(report);
            }
        }

        ProblemAssert.None(failures);
        Assert.True(deletes > SeedCount / 2, $"Only {deletes} deletes without a context shared a message.");
        Assert.True(creates > SeedCount / 2, $"Only {creates} puts-if-absent shared a message.");
    }

    [Theory]
    [InlineData(408UL)] // The row was written by a flush.
    [InlineData(155UL)] // The row was written along with a durable write of the same key.
    public void Buffered_row_is_logged_even_if_the_node_crashes_while_committing_it(ulong seed) =>
        Assert.Null(SwarmKind.BulkWrites.RunSeed(seed).FailureReport);

    [Theory]
    [InlineData(1179UL)] // The node had just received the last read response for a delete.
    [InlineData(5508UL)] // The node had detected a corrupted row.
    [InlineData(5799UL)] // The node sent its writes in a different order than it stored them.
    public void Checker_tolerates_log_entries_lost_in_a_crash_during_a_commit(ulong seed) =>
        Assert.Null(SwarmKind.BulkWrites.RunSeed(seed).FailureReport);

    [Slow]
    [Fact]
    public void Former_replica_is_never_chosen_as_its_own_fallback() =>
        Assert.Null(SwarmKind.BulkWrites.RunSeed(3814).FailureReport);

    [Slow]
    [Fact]
    public void Random_run_has_the_same_log_whether_rows_are_stored_as_bytes_or_objects()
    {
        SwarmKind[] kinds = [SwarmKind.Default, SwarmKind.BulkWrites, SwarmKind.Growth, SwarmKind.VectorClocks, SwarmKind.LastWriteWins];
        for (var seed = 1UL; seed <= SeedCount; seed++)
        {
            var scenario = kinds[(int)seed % kinds.Length].CreatePlan(seed, SwarmProfile.Mixed).Scenario;
            Assert.Equal((seed, ComputeLogHash(scenario, keepsBytes: false)), (seed, ComputeLogHash(scenario, keepsBytes: true)));
        }
    }

    private static string ComputeLogHash(Scenario scenario, bool keepsBytes)
    {
        var features = scenario.Profile.Features & ~ProtocolFeatures.EncodedRows;
        using var run = new SimulationRun(
            scenario with { Profile = scenario.Profile with { Features = features } },
            new MemoryStoreFactory { KeepsBytes = keepsBytes });
        run.RunUntil(SwarmScenario.Calm);
        return run.LogHash();
    }
}

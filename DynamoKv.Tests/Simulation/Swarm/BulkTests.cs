// Storms over nodes that send puts in bulk, and digests.
using DynamoKv.Engine.Simulation.Swarm;
using DynamoKv.Tests.Architecture;

namespace DynamoKv.Tests.Simulation.Swarm;

public sealed class BulkTests
{
    private const int Seeds = 30;

    [Slow]
    [Fact]
    public void Puts_in_bulk_keep_every_promise_also_where_rows_are_refused()
    {
        var failures = new List<string>();
        var answers = new List<Message.BulkPutAnswered>();
        var (matches, escaped) = (0, 0);
        for (var seed = 1UL; seed <= Seeds; seed++)
        {
            var outcome = SwarmKind.Bulk.Judge(seed);
            var sent = outcome.Log.Select(entry => entry.What).OfType<WorldEvent.MessageSent>();
            answers.AddRange(sent.Select(one => one.Message).OfType<Message.BulkPutAnswered>());
            matches += sent.Count(one => one.Message is Message.ReplicaGetMatched);
            var cuts = outcome.Log.Where(entry => entry.What is WorldEvent.NodeCrashed { Loss: CrashLoss.Unsynced }).Select(entry => entry.Number).ToHashSet();
            escaped += outcome.Log.Count(entry => entry.What is WorldEvent.MessageSent { Message: Message.ReplicaPut or Message.BulkPut } && cuts.Contains(entry.Cause));
            if (outcome.Report is { } report)
            {
                failures.Add(report);
            }
        }

        Problems.None(failures);
        Assert.True(answers.Count > Seeds * 20, $"Only {answers.Count} bulks were answered.");
        Assert.True(matches > Seeds * 20, $"Only {matches} gets were answered by a digest.");
        Assert.True(escaped > Seeds / 2, $"Only {escaped} copies got out of a commit that was lost.");
        var reasons = answers.SelectMany(answer => answer.Refused).Select(row => row.Reason).Distinct().Order();
        Assert.Equal([RefusalReason.DiskFull, RefusalReason.StaleRing], reasons);
    }

    [Theory]
    [InlineData(408UL)] // it was flushed
    [InlineData(155UL)] // a durable write of its key took it along
    public void The_log_has_a_buffered_row_that_reached_the_disk_with_the_commit_in_which_its_node_died(ulong seed) =>
        Assert.Null(SwarmKind.Bulk.Judge(seed).Report);

    [Theory]
    [InlineData(1179UL)] // it had counted the last answer to a delete's read
    [InlineData(5508UL)] // it had found a row damaged
    [InlineData(5799UL)] // its copies left in another order than it had written them
    public void A_node_that_dies_within_a_commit_is_not_blamed_for_what_it_could_not_say(ulong seed) =>
        Assert.Null(SwarmKind.Bulk.Judge(seed).Report);

    [Fact]
    public void A_late_refusal_of_who_is_no_replica_any_more_does_not_make_it_its_own_fallback() =>
        Assert.Null(SwarmKind.Bulk.Judge(3814).Report);

    [Slow]
    [Fact]
    public void A_storm_has_the_same_log_whether_rows_are_kept_as_bytes_or_as_objects()
    {
        SwarmKind[] kinds = [SwarmKind.Plain, SwarmKind.Bulk, SwarmKind.Growth, SwarmKind.PlainClocks, SwarmKind.LastWriteWins];
        for (var seed = 1UL; seed <= Seeds; seed++)
        {
            var scenario = kinds[(int)seed % kinds.Length].Draw(seed).Scenario;
            Assert.Equal((seed, HashOf(scenario, keepsBytes: false)), (seed, HashOf(scenario, keepsBytes: true)));
        }
    }

    private static string HashOf(Scenario scenario, bool keepsBytes)
    {
        using var run = new SimulationRun(scenario, new MemoryStoreFactory { KeepsBytes = keepsBytes }, new RunOptions());
        run.RunUntil(SwarmScenario.Calm);
        return run.LogHash();
    }
}

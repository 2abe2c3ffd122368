// Runs randomized tests in which snapshots are restored and nodes start with another founders list.
using DynamoKv.Engine.Simulation.Swarm;

namespace DynamoKv.Tests.Simulation.Swarm;

[Slow]
public sealed class OperatorSwarmTests
{
    [Fact]
    public void Invariants_hold_after_restores_and_with_other_founders()
    {
        var failures = new List<string>();
        var (setAsideRuns, founderRuns) = (0, 0);
        for (var seed = 1UL; seed <= 80; seed++)
        {
            var outcome = SwarmKind.Operators.RunSeed(seed, SwarmProfile.Mixed);
            var events = outcome.Log.Select(entry => entry.What).ToList();
            setAsideRuns += events.Exists(what => what is TraceEvent.RowRemoved { Reason: RemoveReason.SetAside }) ? 1 : 0;
            founderRuns += events.Exists(what => what is WorldEvent.NodeRestarted { Node.Value: ['x', ..] }) ? 1 : 0;
            if (outcome.FailureReport is { } report)
            {
                failures.Add(report);
            }
        }

        ProblemAssert.None(failures);
        Assert.True(
            setAsideRuns >= 5 && founderRuns >= 3,
            $"Only {setAsideRuns} runs set a value aside, and {founderRuns} started a node with other founders.");
    }

    [Fact]
    public void Reaped_tombstone_from_a_snapshot_may_be_discarded() =>
        Assert.Null(SwarmKind.Operators.RunSeed(2870, SwarmProfile.Production).FailureReport);

    [Fact]
    public void Reads_at_the_period_of_reaping_do_not_keep_a_run_from_settling() =>
        Assert.Null(SwarmKind.Operators.RunSeed(3868, SwarmProfile.Production).FailureReport);

    [Fact]
    public void A_hint_that_was_acknowledged_before_a_rollback_is_lost_with_the_later_disk() =>
        Assert.Null(SwarmKind.Operators.RunSeed(6552, SwarmProfile.Production).FailureReport);
}

using DynamoKv.Engine.Checking;
using DynamoKv.Engine.Checking.SwarmInvariants;
using DynamoKv.Engine.Simulation.Swarm;
using DynamoKv.Tests.Simulation;
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Checking;

/// <summary>Tests which rows the checkers excuse when a leave gives up a silent member.</summary>
public sealed class GivenUpCopyTests
{
    [Fact]
    public void A_write_is_excused_if_one_copy_is_given_up_and_the_others_are_wiped()
    {
        var verdict = CheckLeaveThatCopiesNothing(wipedReplicas: 2);

        Assert.Empty(verdict.Violations);
        Assert.Equal([Exemption.ForgottenMember], verdict.Exemptions);
    }

    [Fact]
    public void A_write_is_not_excused_if_another_replica_could_have_supplied_it() =>
        Assert.Single(CheckLeaveThatCopiesNothing(wipedReplicas: 1).Violations);

    private static RunVerdict CheckLeaveThatCopiesNothing(int wipedReplicas)
    {
        using var run = StartRun(FiveNodeScenario);
        var replicas = run.GetCartReplicas();
        var (silent, observer) = (replicas[^1], run.Nodes.First(node => !replicas.Contains(node)));
        var put = new ClientRequest.Put(
            run.NextOperation(silent), CartKey, new(Write: 3), WriteContent.Text("milk"), null, false);
        run.Apply(new RequestAction(silent, put));
        run.RunFor(100);
        foreach (var replica in replicas.Take(wipedReplicas))
        {
            run.Apply(new CrashAction(replica, CrashLoss.Disk));
        }

        var expectations = SwarmPlan.GetExpectations(new NodeOptions()) with { KeepsUnsafeHints = true };
        var (ledger, verdict) = (new CausalLedger(expectations), new RunVerdict());
        ledger.LostCopies.Record(new OperatorDecision(silent, IsForgotten: false));
        var removal = new TraceEvent.MemberChanged(silent, MemberPhase.Removed, 0);
        foreach (var entry in run.Log.Append(run.Log[^1] with { Node = observer, What = removal }))
        {
            ledger.ProcessEvent(entry);
        }

        new ChangesKeepQuorums(ledger, verdict).CheckCompletedChange(
            _ => [.. replicas.SkipLast(1), observer], readQuorum: 2, run.Log[^1].Number);
        return verdict;
    }
}

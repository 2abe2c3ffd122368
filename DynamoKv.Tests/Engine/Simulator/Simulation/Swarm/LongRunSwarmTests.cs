using DynamoKv.Engine.Checking;
using DynamoKv.Engine.Checking.SwarmInvariants;
using DynamoKv.Engine.Simulation.Swarm;

namespace DynamoKv.Tests.Simulation.Swarm;

/// <summary>Runs long outages and the manual's procedures, with and without the rules that make them safe.</summary>
[Slow]
public sealed class LongRunSwarmTests
{
    private const int SeedCount = 25;
    private const int MaxSearchedSeeds = 100;

    [Fact]
    public void Invariants_hold_during_long_outages()
    {
        var outcomes = RunProductionSeeds(SwarmKind.Outages);
        var events = outcomes.SelectMany(outcome => outcome.Log).Select(entry => entry.What).ToList();

        ProblemAssert.None(outcomes.Select(outcome => outcome.FailureReport).OfType<string>());
        Assert.DoesNotContain(outcomes, outcome => outcome.Verdict.Exemptions.Contains(Exemption.UnsafeHints));
        Assert.Contains(events, what => what is TraceEvent.HintDropped { Loss: HintLoss.Expired });
        Assert.Contains(events, what => what is TraceEvent.HintDropped { Loss: HintLoss.Overflow });
        Assert.Contains(events, what => what is TraceEvent.RowRemoved { Reason: RemoveReason.Reaped });
    }

    [Fact]
    public void Invariants_hold_during_every_procedure()
    {
        var outcomes = RunProductionSeeds(SwarmKind.Procedures);
        var procedures = outcomes.SelectMany(outcome => SwarmKind.Procedures.Generate(outcome.Seed).Procedures);

        ProblemAssert.None(outcomes.Select(outcome => outcome.FailureReport).OfType<string>());
        Assert.Equal(Enum.GetValues<Procedure>(), procedures.Distinct().Order());
    }

    [Fact]
    public void Outages_lose_a_write_without_safe_hints() => Assert.Contains(
        FindViolationsWithout(ProtocolFeatures.SafeHints, SwarmKind.Outages),
        violation => violation.Invariant == nameof(NoAcknowledgedWriteLost));

    [Fact]
    public void A_rejoin_brings_a_deleted_key_back_without_the_audit() => Assert.Contains(
        FindViolationsWithout(ProtocolFeatures.RejoinAudit, SwarmKind.Procedures),
        violation => violation.Invariant == nameof(NoResurrection));

    [Fact]
    public void A_hint_for_a_leaving_member_reaches_the_new_replica() =>
        Assert.Null(SwarmKind.Default.RunSeed(85, SwarmProfile.Production).FailureReport);

    [Fact]
    public void Production_seeds_include_the_long_runs() => Assert.Equal(
        [SwarmKind.Default, SwarmKind.Outages, SwarmKind.Procedures, SwarmKind.Operators, SwarmKind.Presumptions],
        GetSeeds(8).Select(SwarmKind.ForProductionSeed).Distinct());

    private static IEnumerable<ulong> GetSeeds(int count) => Enumerable.Range(1, count).Select(seed => (ulong)seed);

    private static List<SwarmOutcome> RunProductionSeeds(SwarmKind kind) =>
        [.. GetSeeds(SeedCount).Select(seed => kind.RunSeed(seed, SwarmProfile.Production))];

    // The checkers still expect what the production profile guarantees.
    private static IEnumerable<Violation> FindViolationsWithout(ProtocolFeatures feature, SwarmKind kind) =>
        GetSeeds(MaxSearchedSeeds).SelectMany(seed =>
        {
            var plan = kind.CreatePlan(seed, SwarmProfile.Production);
            var profile = plan.Scenario.Profile with { Features = plan.Scenario.Profile.Features & ~feature };
            using var run = new SwarmRun(plan with { Scenario = plan.Scenario with { Profile = profile } });
            return run.RunAndCheck(reproCommand: "").Verdict.Violations;
        });
}

using DynamoKv.Engine.Hunting.Shrinking;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Tests.Hunting;

/// <summary>Tests the simpler versions that are proposed for a fault.</summary>
public sealed class FaultSimplifierTests
{
    [Theory]
    [InlineData("crash: { node: [A, B], lose: disk }", "crash: { node: B, lose: memory }")]
    [InlineData("partition: { groups: [[A, B], [C, D, E]] }", "partition: { groups: [[B], [A, C, D, E]] }")]
    [InlineData("slow: { node: A, by: 12ms }", "slow: { node: A, by: 10ms }")]
    [InlineData("clock: { node: A, offset: -2345ms, drift_ppm: 7 }", "clock: { node: A, offset: -2s }")]
    [InlineData("link: { delay: { dist: exponential, mean: 5ms }, loss: 30%, duplicate: 10% }", "link: {}")]
    public void Accepting_every_proposal_ends_with_a_mild_and_round_fault(string action, string expected)
    {
        var fault = Parse($"at: 1234ms, for: 2345ms, {action}");

        for (var round = 0; round < 20; round++)
        {
            fault = FaultSimplifier.Simplify(fault).FirstOrDefault(fault);
        }

        Assert.Empty(FaultSimplifier.Simplify(fault));
        Assert.Equal(Parse($"at: 1s, for: 2s, {expected}").ToScenarioLine(), fault.ToScenarioLine());
    }

    private static PlannedFault Parse(string fields) =>
        ShrinkFixtures.Parse($"faults:\n  - {{ id: f, {fields} }}").Faults[0];
}

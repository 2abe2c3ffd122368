// Tests clock offset and drift faults on a simulated node.
using DynamoKv.Engine.Simulation.Runtime.Nodes;
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation;

public sealed class ClockFaultTests
{
    private static readonly NodeId E = new("E");

    [Fact]
    public void Clock_never_goes_backward_after_a_negative_offset()
    {
        var clock = new NodeClock();
        Assert.Equal(AtMs(100), clock.Read(AtMs(100)));
        clock.AddSkew(new ClockAction("k", E, Ms(-50)), AtMs(100));

        Assert.Equal(AtMs(100), clock.Read(AtMs(120)));
        Assert.Equal(AtMs(110), clock.Read(AtMs(160)));
    }

    [Fact]
    public void Fast_clock_pauses_after_healing_until_simulated_time_catches_up()
    {
        var clock = new NodeClock();
        var heal = clock.AddSkew(new ClockAction("k", E, Ms(50)), AtMs(0));
        Assert.Equal(AtMs(150), clock.Read(AtMs(100)));
        heal();

        Assert.Equal(AtMs(150), clock.Read(AtMs(120)));
        Assert.Equal(AtMs(170), clock.Read(AtMs(170)));
    }

    [Fact]
    public void Clock_drift_accumulates_from_the_start_of_the_fault()
    {
        var clock = new NodeClock();
        clock.AddSkew(new ClockAction("k", E, TimeSpan.Zero, DriftPpm: 200), AtMs(1000));

        Assert.Equal(AtMs(1000), clock.Read(AtMs(1000)));
        Assert.Equal(new Instant(11_002_000), clock.Read(AtMs(11_000)));
    }

    [Fact]
    public void Clock_fault_can_be_formatted_applied_and_healed()
    {
        var action = new ClockAction("k1", E, TimeSpan.FromSeconds(-5), DriftPpm: 200);
        Assert.Equal("id: k1, clock: { node: E, offset: -5s, drift_ppm: 200 }", action.ToScenarioLine());
        using var run = StartRun(FiveNodeScenario);
        run.Apply(action);
        Assert.Equal(["k1"], run.ActiveFaults);
        run.Apply(new HealAction("k1"));
        Assert.Empty(run.ActiveFaults);
        Assert.Throws<ArgumentException>(() => run.Apply(new ClockAction("k2", E, TimeSpan.Zero, DriftPpm: 2_000_000)));
        Assert.Throws<ArgumentException>(() => run.Apply(new ClockAction("k2", new NodeId("Z"), TimeSpan.Zero)));
    }
}

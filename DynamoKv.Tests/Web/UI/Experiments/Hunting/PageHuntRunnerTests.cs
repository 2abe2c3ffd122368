// Tests the queue, limits and permissions of hunts that start from a page.
using DynamoKv.Engine.Hunting;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Tests.Sessions;
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Simulation;
using DynamoKv.Web.UI.Experiments.Hunting;
using DynamoKv.Web.UI.Shared;

namespace DynamoKv.Tests.UI.Experiments.Hunting;

public sealed class PageHuntRunnerTests : IDisposable
{
    private readonly HuntGate _gate = new(slots: 1);
    private readonly FakeVisitor _visitor = new();
    private readonly BrowserPresence _presence = new();
    private readonly ManualTimeProvider _time = new();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    public void Dispose() => _gate.Dispose();

    [Fact]
    public async Task A_hunt_waits_for_a_free_slot()
    {
        var slot = await _gate.EnterAsync(Cancellation);
        var hasSlot = false;
        var hunt = HuntAsync(PageHuntScenarios.Passing, _ => Assert.True(hasSlot), runs: 2);
        Assert.False(hunt.IsCompleted);

        hasSlot = true;
        slot.Dispose();

        Assert.Equal(2, (await hunt).Hunt.Coverage.Runs);
        Assert.False(_gate.IsFull);
    }

    [Slow]
    [Fact]
    [Limit("Time per phase of a Find a failure search")]
    public async Task The_time_limit_stops_a_hunt_and_keeps_its_result()
    {
        var phases = new HashSet<HuntPhase>();
        var result = await HuntAsync(PageHuntScenarios.Failing, progress =>
        {
            // The first two phases exceed the limit only in total.
            var share = !phases.Add(progress.Phase) ? 0 : progress.Phase == HuntPhase.TryingRemedies ? 1 : 0.9;
            _time.Advance(PageHuntRunner.PhaseTimeLimit * share);
        });

        Assert.True(result.ReachedTimeLimit);
        Assert.Equal(HuntPhase.TryingRemedies, result.Hunt.CanceledIn);
        Assert.NotEmpty(result.Story);
    }

    [Fact]
    public async Task A_hunt_stops_when_the_browser_disconnects_and_keeps_the_failure()
    {
        var result = await HuntAsync(
            PageHuntScenarios.Failing, progress => _presence.IsConnected = progress.Phase == HuntPhase.Searching);

        Assert.NotNull(result.Hunt.CanceledIn);
        Assert.False(result.ReachedTimeLimit);
        Assert.NotEmpty(result.Story);
    }

    [Theory]
    [InlineData(2, 1_000_000, "at most 2.")]
    [InlineData(3, 50, "more than 50 events")]
    public async Task A_scenario_that_is_too_large_is_refused(int maxNodes, int maxEvents, string reason)
    {
        var limits = new SimulationOptions { MaxNodes = maxNodes, MaxLogEntries = maxEvents };

        var error = await Assert.ThrowsAsync<ArgumentException>(
            () => HuntAsync(PageHuntScenarios.Failing, _ => { }, limits: limits));

        Assert.Contains(reason, error.Message, StringComparison.Ordinal);
        Assert.False(_gate.IsFull);
    }

    [Fact]
    public async Task A_script_may_name_a_node_that_a_replaced_fault_adds()
    {
        const string Scenario = PageHuntScenarios.WithoutAssertions + """
              script: [{ at: 900ms, id: r1, client: ann, via: F, get: { key: cart } }]
            faults: [{ id: j, at: 1ms, join: { node: F } }]
            assert: [{ id: few, kind: siblings, max: 1000 }]
            """;

        var result = await HuntAsync(Scenario, _ => { }, runs: 2);

        Assert.Equal(2, result.Hunt.Coverage.Runs);
    }

    [Fact]
    public async Task A_user_who_may_not_create_runs_cannot_hunt()
    {
        _visitor.Scopes = AccessScope.Read | AccessScope.Write;

        await Assert.ThrowsAsync<ScopeMissingException>(() => HuntAsync(PageHuntScenarios.Failing, _ => { }));
    }

    private Task<PageHuntResult> HuntAsync(
        string scenario, Action<HuntProgress> progress, int runs = 1_000, SimulationOptions? limits = null) =>
        new PageHuntRunner(_gate, _visitor, _presence, _time, limits)
            .RunAsync(ScenarioReader.Require(scenario), new HuntOptions { Runs = runs }, progress, Cancellation);
}

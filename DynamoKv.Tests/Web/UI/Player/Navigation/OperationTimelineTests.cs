// Tests timeline navigation: fault markers, forks, operation stepping and anomalies.
using Bunit;
using DynamoKv.Engine.Projections;
using DynamoKv.Tests.Sessions;
using DynamoKv.Tests.UI.Views;
using DynamoKv.Web.UI.Player.Navigation;
using DynamoKv.Web.UI.Views.Log;

namespace DynamoKv.Tests.UI.Player.Navigation;

public sealed class OperationTimelineTests : ViewTestBase
{
    [Fact]
    public void Fault_marker_spans_from_injection_to_healing()
    {
        InjectFaults();
        var mark = Assert.Single(TimelineMarker.CreateAll(Session, []), one => one.Text.Contains('A') && !one.IsViolation);
        var injectedAt = Session.ReadLog(1, int.MaxValue).First(entry => entry.What is WorldEvent.FaultInjected).Number;
        var healedAt = Session.ReadLog(1, int.MaxValue).First(entry => entry.What is WorldEvent.FaultHealed).Number;
        Assert.Equal(injectedAt, mark.FirstEvent);
        Assert.InRange(mark.LastEvent, healedAt - 1, healedAt + 20);

        long? seekTarget = null;
        var marks = BunitContext.Render<TimelineMarkerStrip>(with => with
            .Add(it => it.State, Viewer.State)
            .Add(it => it.Markers, [mark, new TimelineMarker(7, 7, "a1: a read was stale", true)])
            .Add(it => it.OnSeek, number => seekTarget = number));
        marks.Find(".scrub-stop.is-fault").Click();
        Assert.Equal(injectedAt, seekTarget);
        Assert.Equal("a1: a read was stale: go to event 7", marks.Find(".scrub-stop.is-violation").GetAttribute("aria-label"));
        Assert.Equal("! a1: a read was stale", marks.Find(".scrub-stop.is-violation").TextContent);
    }

    [Fact]
    public void An_active_fault_at_the_end_takes_the_label_space_of_one_that_has_ended()
    {
        InjectFaults();
        var (state, end) = (Viewer.State, Viewer.State.Head);
        TimelineMarker[] markers =
            [new(1, 2, "B is down", false), new(end, end, "D is down", false) { IsOngoing = true }];

        var marks = BunitContext.Render<TimelineMarkerStrip>(
            with => with.Add(it => it.State, state).Add(it => it.Markers, markers));

        var styles = marks.FindAll(".scrub-stop").Select(stop => stop.GetAttribute("style")).ToArray();
        Assert.Contains("max-width: 0;", styles[0], StringComparison.Ordinal);
        Assert.EndsWith("max-width: 100%", styles[1], StringComparison.Ordinal);
    }

    [Fact]
    public void Fork_branches_off_the_timeline_at_or_after_the_fork_point()
    {
        var fork = Harness.Controls.Fork(60);
        fork.Controls!.Apply(new CrashAction(new NodeId("B"), CrashLoss.Memory));
        AdvanceTicks(5);
        var branch = Assert.Single(RunBranchFinder.FindBranches(Session, Harness.Runs.All));
        Assert.Equal(fork.Name, branch.Name);
        Assert.Equal(CountCommonPrefixEvents(fork), branch.LastSharedEvent);
        Assert.InRange(branch.LastSharedEvent, 60, 62);

        var lanes =
            BunitContext.Render<BranchLanes>(
                with =>
                    with.Add(it => it.Session, Session)
                        .Add(it => it.AllRuns, Harness.Runs.All)
                        .Add(it => it.GetRunUrl, name => $"/lab/main?b={name}"));
        Assert.Equal($"/lab/main?b={fork.Name}", lanes.Find("a").GetAttribute("href"));
        Assert.Contains(TextTemplate.Format(TimelineText.ForkDiverges, branch.LastSharedEvent), lanes.Markup, StringComparison.Ordinal);
    }

    [Fact]
    public void Timeline_shows_no_branches_when_the_run_has_no_forks() =>
        Assert.Equal("", BunitContext.Render<BranchLanes>(with => with.Add(it => it.Session, Session).Add(it => it.AllRuns, Harness.Runs.All)).Markup.Trim());

    [Fact]
    public void Stepping_visits_exactly_the_events_of_an_operation_in_both_directions()
    {
        var operation = Snapshot.Operations.First(one => one.State == OperationState.Succeeded && one.Kind == OperationKind.Put).Id;
        var entries = Session.ReadLog(1, int.MaxValue).Where(entry => OperationEventFinder.BelongsToOperation(entry.What, operation)).Select(entry => entry.Number).ToList();
        Assert.True(entries.Count > 5);

        Assert.Equal(entries, CollectEventNumbers(0, at => OperationEventFinder.FindNext(Session, at, operation)));
        Assert.Equal(Enumerable.Reverse(entries), CollectEventNumbers(Session.LastEvent + 1, at => OperationEventFinder.FindPrevious(Session, at, operation)));
    }

    [Fact]
    public void Anomaly_navigation_visits_each_anomaly_in_order()
    {
        InjectFaults();
        var anomalies = Session.ReadLog(1, int.MaxValue).Where(entry => AnomalyFinder.IsAnomaly(entry.What)).Select(entry => entry.Number).Append(9).Order().ToArray();
        Assert.True(anomalies.Length > 1);
        var found = new List<long>();
        for (long? at = 0; found.Count < anomalies.Length + 1; found.Add(at!.Value))
        {
            at = AnomalyFinder.FindNext(Session, at!.Value, [9]);
        }

        Assert.Equal([.. anomalies, anomalies[0]], found);
    }

    private void InjectFaults()
    {
        Harness.Controls.Apply(new PartitionAction("parted", [[new NodeId("A")], [new NodeId("B"), new NodeId("C"), new NodeId("D"), new NodeId("E")]]));
        AdvanceTicks(5);
        Harness.Controls.Apply(new CrashAction(new NodeId("D"), CrashLoss.Memory));
        AdvanceTicks(5);
        Harness.Controls.Apply(new HealAction("parted"));
        AdvanceTicks(3);
    }

    private static List<long> CollectEventNumbers(long start, Func<long, long?> next)
    {
        var found = new List<long>();
        for (var at = next(start); at is { } number; at = next(number))
        {
            found.Add(number);
        }

        return found;
    }

    private long CountCommonPrefixEvents(DynamoKv.Web.Sessions.Contracts.IClusterSession other)
    {
        var (ours, theirs) = (Session.ReadLog(1, int.MaxValue), other.ReadLog(1, int.MaxValue));
        return ours.Zip(theirs).TakeWhile(pair => Engine.Simulation.Logging.LogLine.Format(pair.First) == Engine.Simulation.Logging.LogLine.Format(pair.Second)).Count();
    }
}

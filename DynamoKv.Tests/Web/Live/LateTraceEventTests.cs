// Tests that late trace events keep their durations and that trace gaps make outcomes unknown.
using DynamoKv.Engine.Hosting;
using DynamoKv.Engine.Projections;
using DynamoKv.Engine.Projections.Series;
using DynamoKv.Web.Live.Members;
using DynamoKv.Web.Live.Tracing;
using DynamoKv.Web.Sessions.Queries;
using DynamoKv.Web.UI.Views.Flow;
using DynamoKv.Web.UI.Views.Plots;
using static DynamoKv.Tests.Live.LiveClusterHarness;

namespace DynamoKv.Tests.Live;

public sealed class LateTraceEventTests
{
    private static readonly OperationId Operation = new(N1, 1);
    private static readonly TraceEvent RequestEnteredEvent = new TraceEvent.RequestEntered(Put("tea", "green") with { Operation = Operation });
    private static readonly ClientResponse WriteResponse = new ClientResponse.Written(Operation, N1, Participation.None, SiblingSet.Empty, default);
    private static readonly TraceEvent ClientResponseEvent = new TraceEvent.ClientAnswered(WriteResponse);

    [Fact]
    public void An_operation_reported_late_keeps_its_actual_duration()
    {
        var log = new ClusterEventLog(2_000, 10);
        log.Add(new Instant(900_000), N1, 0, new WorldEvent.MemberFound(N1, ""));
        log.Add(new Instant(100_000), N1, 0, RequestEnteredEvent);
        log.Add(new Instant(450_000), N1, 0, ClientResponseEvent);
        var (entries, took) = (log.Read(1, 3), TimeSpan.FromMilliseconds(350));

        var facts = new RunFacts(VersionMode.Dotted).Add(entries);
        var plotted = Assert.Single(PlotBucket.Split(facts, facts.Since!.Value, log.Head.Now).SelectMany(bucket => bucket.Operations));

        Assert.Equal(took, plotted.AnsweredAt - plotted.EnteredAt);
        Assert.Equal(took, log.Head.Operations[0].EndedAt - log.Head.Operations[0].StartedAt);
        Assert.EndsWith("succeeded after 350 ms.", FlowSummaryText.Format(BuildFlow(log), _ => []), StringComparison.Ordinal);
        Assert.All(entries, entry => Assert.Equal(new Instant(900_000), entry.At));
    }

    [Fact]
    public void Request_outcome_is_unknown_after_a_trace_gap_until_the_response_arrives()
    {
        var log = new ClusterEventLog(2_000, 10);
        log.Add(Instant.Zero, N1, 0, RequestEnteredEvent);
        log.Add(Instant.Zero, N2, 0, new WorldEvent.TraceMissing(N2, 5, "too fast"));
        AssertState(OperationState.Running);
        log.Add(Instant.Zero, N1, 0, new WorldEvent.TraceMissing(N1, 5, "too fast"));
        AssertState(OperationState.Unknown);
        log.Add(Instant.Zero, N1, 0, ClientResponseEvent);
        AssertState(OperationState.Succeeded);

        void AssertState(OperationState state) => Assert.Equal(
            (state, state, state),
            (log.Head.Operations[0].State, BuildFlow(log).FocusedOperation!.State, new RunFacts(VersionMode.Dotted).Add(log.Read(1, log.Last)).Operations[0].State));
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void A_trace_gap_makes_the_outcome_unknown_even_if_the_coordinator_finished(bool isCompletedFirst)
    {
        var log = new ClusterEventLog(2_000, 10);
        (NodeId Node, TraceEvent What)[] steps = [(N2, new TraceEvent.OperationSettled(WriteResponse)), (N1, new WorldEvent.TraceMissing(N1, 5, "too fast"))];
        log.Add(Instant.Zero, N1, 0, RequestEnteredEvent);
        foreach (var (node, what) in isCompletedFirst ? steps : steps.Reverse())
        {
            log.Add(Instant.Zero, node, 0, what);
        }

        Assert.Equal((OperationState.Unknown, OperationState.Unknown), (log.Head.Operations[0].State, BuildFlow(log).FocusedOperation!.State));
    }

    [Fact]
    public void End_of_trace_is_reported_even_if_the_last_events_are_dropped()
    {
        var inbox = new TraceReorderBuffer(capacity: 10);
        foreach (var node in new[] { N1, N2 })
        {
            inbox.Add(node, new TraceBatch([new TracedStep(Instant.Zero, RequestEnteredEvent)], 0, 0), TimeSpan.Zero);
            inbox.RecordStreamEnd(node, "killed");
            Assert.DoesNotContain(inbox.TakeReadyEvents().Gaps, gap => gap.Node == node);
        }

        Assert.Equal(new WorldEvent.TraceMissing(N2, null, "killed"), Assert.Single(inbox.Clear()));
    }

    [Fact]
    public void Removed_member_produces_no_events_after_the_end_of_its_trace()
    {
        var inbox = new TraceReorderBuffer(capacity: 10);
        inbox.Add(N1, new TraceBatch([new TracedStep(Instant.Zero, RequestEnteredEvent)], 0, 0), TimeSpan.Zero);
        inbox.RecordStreamEnd(N1, "stopped");

        Assert.Equal("stopped", Assert.Single(inbox.RemoveMember(N1)).Reason);
        Assert.All(new[] { inbox.TakeReadyEvents(), inbox.TakeReadyEvents() }, taken => Assert.Equal((0, 0), (taken.Steps.Count, taken.Gaps.Count)));
    }

    [Fact]
    public void An_acknowledgement_before_the_client_response_is_not_described_as_late()
    {
        var log = new ClusterEventLog(2_000, 10);
        log.Add(Instant.Zero, N1, 0, RequestEnteredEvent);
        log.Add(new Instant(900), N1, 0, ClientResponseEvent);
        var before = log.Head;
        log.Add(new Instant(550), N2, 0, new TraceEvent.AnswerCounted(Operation, N3, true, 3, 2));

        Assert.Equal("n3 acknowledges the write just as the request ends.", Narration.Of(log.Read(3, 1)[0], before)!.Text);
    }

    [Fact]
    public void Flow_view_shows_the_last_of_several_requests_with_the_same_timestamp()
    {
        var log = new ClusterEventLog(2_000, 10);
        log.Add(Instant.Zero, N1, 0, RequestEnteredEvent);
        log.Add(Instant.Zero, N1, 0, new TraceEvent.RequestEntered(Get("milk") with { Operation = new OperationId(N1, 2) }));

        Assert.StartsWith($"{FlowText.LeadLast}: get milk", FlowSummaryText.Format(BuildFlow(log), _ => []), StringComparison.Ordinal);
    }

    private static FlowDiagramData BuildFlow(ClusterEventLog log) =>
        FlowDataBuilder.Build(
            ClusterSnapshot.Before([]), log.Read(1, log.Last), log.Head.Now, isBackgroundShown: false);
}

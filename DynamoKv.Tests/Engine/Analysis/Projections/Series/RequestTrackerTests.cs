// Compares the pages' requests with the history that the checkers build independently.
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Projections;
using DynamoKv.Engine.Projections.Series;
using DynamoKv.Tests.Simulation;
using static DynamoKv.Tests.Scenarios.Running.WorkloadRuns;

namespace DynamoKv.Tests.Projections.Series;

public sealed class RequestTrackerTests
{
    private static readonly NodeId Node = new("A");

    [Slow]
    [Theory]
    [InlineData("none")]
    [InlineData("replace")]
    public void Requests_with_retries_and_crashes_match_the_history_while_the_log_grows(string modify)
    {
        List<RequestAttempt> seen = [];
        for (var seed = 1UL; seed <= 8; seed++)
        {
            var log = RunNamedClients(seed, modify);
            var (tracker, reader) = (new RequestTracker(), new HistoryReader());
            foreach (var entry in log)
            {
                tracker.Add(entry);
                reader.Take(entry);
                if (entry.Number % 997 == 0 || entry.Number == log.Length)
                {
                    AssertMatches(reader.ToHistory(), tracker);
                }
            }

            seen.AddRange(tracker.Requests);
        }

        Assert.Equal(
            [OperationState.Succeeded, OperationState.Failed, OperationState.Unknown],
            seen.Select(last => last.State).Distinct().Order());
        Assert.Contains(seen, last => last is { Succeeded: not null, Previous.State: OperationState.Unknown });
        Assert.Contains(seen, last => last.State != last.ToRequest().State);
    }

    [Slow]
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Anonymous_requests_match_the_history_and_the_snapshot(bool hasGaps)
    {
        List<RequestAttempt> seen = [];
        for (var seed = 1UL; seed <= 12; seed++)
        {
            using var run = SimulationTestHelpers.StartRun(SwarmScenario.Create(seed));
            run.RunUntil(SwarmScenario.End);
            LogEntry[] log = [.. run.Log.Select(entry => hasGaps ? HideSomeResponses(entry) : entry)];
            var tracker = Track(log);

            AssertMatches(HistoryReader.Read(log), tracker);
            var states = tracker.Attempts.ToDictionary(attempt => attempt.Operation, attempt => attempt.StateAtNode);
            var snapshot = ClusterSnapshot.Before(run.Ring.Members.Select(member => member.Id)).Apply(log);
            Assert.All(snapshot.Operations, view => Assert.Equal(view.State, states[view.Id]));
            seen.AddRange(tracker.Requests);
        }

        Assert.DoesNotContain(seen, last => last.State == OperationState.Running);
        Assert.Contains(seen, last => last.Answered is null && last.IsUntraced == hasGaps);
    }

    [Fact]
    public void A_crash_ends_a_request_but_a_trace_gap_does_not_count_as_an_error()
    {
        var crash = CreateEntry(2, new WorldEvent.NodeCrashed(Node, CrashLoss.Memory, "test"));
        var gap = CreateEntry(2, new WorldEvent.TraceMissing(Node, 1, "too fast"));

        Assert.Equal(OperationState.Unknown, Assert.Single(Track(CreateGet(1), crash).FindEnded(Instant.Zero)).State);
        Assert.Empty(Track(CreateGet(1), gap).FindEnded(Instant.Zero));
    }

    [Fact]
    public void The_plots_keep_only_the_newest_requests()
    {
        const int Kept = RunFacts.MaxOperations;

        var facts = new RunFacts(VersionMode.Dotted).Add(Enumerable.Range(1, (2 * Kept) + 1).Select(CreateGet));

        Assert.Equal((Kept, Kept + 1), ((int)facts.Forgotten, facts.Operations.Count));
        Assert.Equal(new OperationId(Node, Kept + 1), facts.Operations[0].Operation);
    }

    // A history has no state for a request in progress, so only the start of such a request is compared.
    private static void AssertMatches(History history, RequestTracker tracker)
    {
        var requests = tracker.Requests.ToDictionary(last => $"{last.Operation}", last => last.ToRequest());
        Assert.Equal(history.Operations.Length, requests.Count);
        foreach (var expected in history.Operations)
        {
            var last = Assert.Single(expected.Attempts, row => requests.ContainsKey(row.Operation));
            var request = requests[last.Operation];
            var outcome = request.State switch
            {
                OperationState.Succeeded => HistoryOutcome.Ok,
                OperationState.Failed => HistoryOutcome.Fail,
                OperationState.Unknown => HistoryOutcome.Info,
                _ => expected.Outcome,
            };
            Assert.Equal(
                (last.Operation, expected.IntendedAt, expected.Wait, expected.Outcome),
                (last.Operation, request.EnteredAt, request.Latency, outcome));
        }
    }

    private static LogEntry[] RunNamedClients(ulong seed, string modify)
    {
        var file = ReadFile($$"""
            until: 2s
            settle: 2s
            cluster: { nodes: 4, quorum: { n: 3, r: 2, w: {{2 + (seed % 2)}}, sloppy: false }, timeout: 100ms }
            network: { latency: { dist: exponential, mean: 20ms } }
            workload:
              clients: auto
              rate: { open: 100/s }
              mix: { get: 0.4, put: 0.5, delete: 0.1 }
              put: { modify: {{modify}} }
              retry: { max: {{1 + (seed % 3)}}, timeout: 120ms }
            faults:
              - { id: first, at: {{100 * seed}}ms, for: 1s, crash: { node: B } }
              - { id: second, at: 1s, for: 500ms, crash: { node: C } }
            """);
        using var run = RunFile(file, seed, isTracing: true);
        return [.. run.Log];
    }

    private static LogEntry HideSomeResponses(LogEntry entry) =>
        entry is { What: TraceEvent.ClientAnswered, Node: { } node } && entry.Number % 5 == 0
            ? entry with { What = new WorldEvent.TraceMissing(node, 1, "too fast") }
            : entry;

    private static RequestTracker Track(params LogEntry[] log)
    {
        var tracker = new RequestTracker();
        Array.ForEach(log, entry => tracker.Add(entry));
        return tracker;
    }

    private static LogEntry CreateGet(int number) => CreateEntry(number, new TraceEvent.RequestEntered(
        new ClientRequest.Get(new OperationId(Node, number), Key.Of("cart"), RequestOptions.None)));

    private static LogEntry CreateEntry(int number, TraceEvent what) => new(number, new Instant(number), Node, 0, what);
}

// Tests that events round-trip through the binary log format.
using CsCheck;
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Engine.Simulation.Logging;
using DynamoKv.Engine.Simulation.Runtime.Nodes;
using DynamoKv.Tests.Networking;
using DynamoKv.Tests.Protocol;

namespace DynamoKv.Tests.Simulation.Logging;

public sealed class LogEntriesTests
{
    private static readonly Instant Now = new(7_000_000);
    private static readonly NodeId LocalNode = new("n1");

    public static TheoryData<Type> EventTypes => new(GetConcreteTypes(typeof(TraceEvent)));

    [Theory]
    [MemberData(nameof(EventTypes))]
    public void Every_event_type_round_trips_through_the_log(Type kind)
    {
        var what = (TraceEvent)ProtocolSamples.Create(kind);
        foreach (var nodes in new[] { CreateNodeTable("n1", "n2"), CreateNodeTable("n2"), CreateNodeTable([.. CreateNodeNames(300), "n1"]) })
        {
            var entries = new LogEntries(nodes);
            entries.Add(Now, null, 0, what);
            entries.Add(Now, LocalNode, 1, what);

            Assert.Equal([Describe(new LogEntry(1, Now, null, 0, what)), Describe(new LogEntry(2, Now, LocalNode, 1, what))], entries.Select(Describe));
        }
    }

    [Fact]
    public void Every_sent_message_type_round_trips_through_the_log() => Assert.All(MessageSamples.All, message =>
    {
        foreach (var arrival in new Instant?[] { Now + TimeSpan.FromMilliseconds(3), null, Now + TimeSpan.FromDays(1), new Instant(1) })
        {
            var log = new EventLog(CreateNodeTable("A", "n1"), isTracing: true);

            Assert.Equal(1, log.AddMessageSent(Now, 5, 77, 1, 0, message, arrival));
            Assert.Equal(Describe(new LogEntry(1, Now, LocalNode, 5, new WorldEvent.MessageSent(77, LocalNode, new NodeId("A"), message, arrival))), Describe(log.Entries[0]));
        }
    });

    /// <summary>The history checkers skip network message entries without decoding them.</summary>
    [Fact]
    public void Skipping_network_entries_does_not_change_the_history_or_the_faults()
    {
        var file = ScenarioReader.Require("""
            dynamokv: 1
            name: told
            until: 12s
            workload: { clients: 3, rate: { open: 40/s }, keys: { count: 5 }, mix: { get: 0.3, put: 0.5, delete: 0.2 } }
            faults:
              - { id: p1, at: 2s, for: 3s, partition: { groups: [[A, B], [C, D, E]] } }
              - { id: c1, at: 6s, for: 2s, crash: { node: C, lose: disk } }
            """);
        using var run = ScenarioRunner.CreateRun(file, file.Seed, new MemoryStoreFactory(), new RunOptions());
        run.RunUntil(Instant.After(file.Until));

        var events = run.Log.Where((_, index) => !run.Entries.IsTraffic(index)).ToArray();

        Assert.InRange(events.Length, 100, run.Log.Count / 2);
        Assert.Equal(HistoryReader.Read(run.Log).Rows.Select(row => row.ToString()), HistoryReader.Read(events).Rows.Select(row => row.ToString()));
        Assert.Equal(FaultPeriodCollector.Of(run.Log, run.Now), FaultPeriodCollector.Of(events, run.Now));
    }

    [Theory]
    [InlineData(0, 0)]
    [InlineData(3, 2)]
    [InlineData(2_000, 2)]
    [InlineData(5_000, 2)]
    [InlineData(3, 20)]
    public void Requests_and_responses_of_any_size_round_trip_through_the_log(int valueBytes, int clockEntries)
    {
        var log = new EventLog(CreateNodeTable("n1", "n2"), isTracing: true);
        TraceEvent[] events = [.. CreateCommonEvents(valueBytes, clockEntries)];
        foreach (var what in events.Concat(events))
        {
            log.Add(Now, LocalNode, 0, what);
        }

        Assert.Equal(events.Concat(events).Select(Describe), log.Entries.Select(entry => Describe(entry.What)));
    }

    [Theory]
    [InlineData(0, 1)]
    [InlineData(1, 0)]
    [InlineData(300, 1)]
    [InlineData(1, 300)]
    public void Stored_simulator_events_match_the_events_passed_to_the_listener(int sender, int receiver)
    {
        var (nodes, notifications) = (CreateNodeTable([.. CreateNodeNames(301)]), new List<string>());
        var log = new EventLog(nodes, isTracing: true, hasListener: true) { Listener = (number, node, what) => notifications.Add($"{number} {node} {Describe(what)}") };
        log.AddMessageSent(Now, 1, 2, sender, receiver, new Message.ReplicaPutAcknowledged(new OperationId(nodes[1], 3)), Now);
        log.AddMessageDelivered(Now, 1, 2, sender, receiver);
        log.AddBatchCommitted(Now, receiver, 4);

        Assert.Equal(
            [
                new WorldEvent.MessageSent(2, nodes[sender], nodes[receiver], new Message.ReplicaPutAcknowledged(new OperationId(nodes[1], 3)), Now),
                new WorldEvent.MessageDelivered(2, nodes[sender], nodes[receiver]),
                new WorldEvent.BatchCommitted(nodes[receiver], 4),
            ],
            log.Entries.Select(entry => entry.What));
        Assert.Equal(log.Entries.Select(entry => $"{entry.Number} {entry.Node} {Describe(entry.What)}"), notifications);
    }

    [Fact]
    public void Logs_with_a_shared_prefix_grow_independently()
    {
        var nodes = CreateNodeTable("n1", "n2");
        var (past, next) = (new LogEntries(nodes), new LogEntries(nodes));
        AppendEntries(past, 0, 3_000);
        AppendEntries(next, 0, 10);

        next.SharePrefix(past, 2_500);
        AppendEntries(next, 10, 2_500);
        next.Add(Now, LocalNode, 1, new TraceEvent.PeerSuspected(LocalNode));
        AppendEntries(past, 3_000, 3_010);

        Assert.Equal(past.Take(2_500).Select(Describe), next.Take(2_500).Select(Describe));
        Assert.Equal((2_501, new TraceEvent.PeerSuspected(LocalNode)), (next.Count, next[2_500].What));
        Assert.Equal(new TraceEvent.Started(2_500, 0), past[2_500].What);
    }

    /// <summary>Entries from the same step share one stored time and node, even in a forked log.</summary>
    [Fact]
    public void Entry_time_node_and_cause_round_trip_through_the_log() =>
        Gen.Select(Gen.Select(Gen.Int[0, 3], Gen.Int[0, 30], Gen.Int[1, 12]).Array[1, 60], Gen.Int[0, 60]).ForAll((events, shared) =>
        {
            var (nodes, entries) = (CreateNodeTable("n1", "n2"), new List<LogEntry>());
            var (past, next) = (new LogEntries(nodes), new LogEntries(nodes));
            foreach (var (place, time, cause) in events)
            {
                var at = new Instant(time < 25 ? entries.LastOrDefault()?.At.Microseconds ?? 0 : time);
                var node = place == 0 ? default(NodeId?) : new NodeId($"n{place}"); // Node n3 is not in the node table.
                entries.Add(new LogEntry(entries.Count + 1, at, node, Math.Max(0, entries.Count + 1 - cause), new TraceEvent.PeerSuspected(LocalNode)));
            }

            entries.ForEach(entry => past.Add(entry.At, entry.Node, entry.Cause, entry.What));
            next.SharePrefix(past, Math.Min(shared, past.Count));
            entries.ForEach(entry => next.Add(entry.At, entry.Node, entry.Cause, entry.What));

            Assert.Equal(entries, past);
            Assert.Equal(entries, next);
        });

    [Fact]
    public void Appending_an_entry_that_contradicts_the_shared_prefix_throws()
    {
        var (past, next) = (new LogEntries(CreateNodeTable("n1")), new LogEntries(CreateNodeTable("n1")));
        AppendEntries(past, 0, 10);
        next.SharePrefix(past, 10);

        var error = Assert.Throws<InvalidOperationException>(() => next.Add(Now, null, 0, new TraceEvent.Started(0, 0)));

        Assert.Matches(@"event 1\b.*0\.000000 s.*'n1'.*7\.000000 s", error.Message);
    }

    [Theory]
    [InlineData(-1)]
    [InlineData(1)]
    public void Indexer_throws_for_an_out_of_range_index(int index)
    {
        var entries = new LogEntries(CreateNodeTable("n1"));
        AppendEntries(entries, 0, 1);

        Assert.Throws<ArgumentOutOfRangeException>(() => entries[index]);
    }

    /// <summary>Returns the request, response and storage events that occur in nearly every run.</summary>
    private static IEnumerable<TraceEvent> CreateCommonEvents(int valueBytes, int clockEntries)
    {
        var (operation, key, value) = (new OperationId(LocalNode, 12), Key.Of("tea"), new byte[valueBytes]);
        var clock = VectorClock.Of(Enumerable.Range(1, clockEntries).Select(number => new ClockEntry(new VersionActor(new NodeId($"n{number}"), 1), number, Instant.Zero)));
        var dot = new Dot(new VersionActor(LocalNode, 1), 100);
        var versions = SiblingSet.Of([new Sibling(dot, clock, value, WriteContent.TextContentType, Now, isTombstone: false)]);
        var replicas = new Participation([LocalNode, new NodeId("n2"), new NodeId("stranger")], [LocalNode], [new NodeId("stranger")], [], 2);
        foreach (var context in new[] { null, new CausalContext(clock, null), new CausalContext(clock, new NodeId("n2")) })
        {
            var put = new ClientRequest.Put(operation, key, RequestOptions.None, new WriteContent(value, WriteContent.TextContentType), context, context is null);
            yield return new TraceEvent.RequestEntered(put);
            yield return new TraceEvent.RequestEntered(put with { Options = new RequestOptions(Read: 2) });
            yield return new TraceEvent.RequestEntered(put with { Content = new WriteContent(value, "image/png") });
            yield return new TraceEvent.RequestEntered(put with { Content = put.Content with { TimeToLive = TimeSpan.FromSeconds(1) } });
            yield return new TraceEvent.RequestEntered(new ClientRequest.Delete(operation, key, RequestOptions.None, context));
        }

        yield return new TraceEvent.RequestEntered(new ClientRequest.Get(operation, key, RequestOptions.None));
        yield return new TraceEvent.OperationSettled(new ClientResponse.Written(operation, LocalNode, replicas, versions, dot));
        yield return new TraceEvent.ClientAnswered(new ClientResponse.Deleted(operation, LocalNode, replicas, versions, dot));
        yield return new TraceEvent.ClientAnswered(new ClientResponse.Read(operation, LocalNode, replicas, versions, new CausalContext(clock, LocalNode), [new NodeId("n2")]));
        yield return new TraceEvent.VersionsStored(null, key, versions, StoreReason.Exchanged, IsBuffered: true);
        yield return new TraceEvent.VersionsStored(operation, key, SiblingSet.Empty, StoreReason.Transferred);
    }

    private static void AppendEntries(LogEntries entries, int from, int until)
    {
        for (var number = from; number < until; number++)
        {
            entries.Add(new Instant(number), LocalNode, number, new TraceEvent.Started(number, 0));
        }
    }

    private static IEnumerable<Type> GetConcreteTypes(Type root) => root.Assembly.GetTypes().Where(type => !type.IsAbstract && root.IsAssignableFrom(type));

    private static string Describe(object what) => ProtocolSamples.FormatDeep(what);

    private static IEnumerable<string> CreateNodeNames(int count) => Enumerable.Range(0, count).Select(number => $"other-{number}");

    private static NodeTable CreateNodeTable(params string[] names) => new([.. names.Select(name => new RingMember(new NodeId(name)))]);
}

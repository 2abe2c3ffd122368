using CsCheck;
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Checking.Histories.Registers;
using DynamoKv.Engine.Projections;
using DynamoKv.Tests.Sessions;
using DynamoKv.Web.UI.Views.Tracing;
using Key = DynamoKv.Engine.Primitives.Key;

namespace DynamoKv.Tests.UI.Views;

/// <summary>Compares what the pictures claim about a request with the checkers and the simulator's state.</summary>
public sealed class RequestClaimPropertyTests
{
    private const int Runs = 30;
    private const int Steps = 24;

    private static readonly Key Cart = Key.Of("cart");
    private static readonly string[] Nodes = ["A", "B", "C", "D", "E"];

    private readonly List<string> _problems = [];
    private readonly HashSet<string> _situations = [];

    [Slow]
    [Fact]
    public void Claims_about_a_request_match_the_checker_and_the_simulator()
    {
        // The seeds count upward, because the first runs are known to reach every situation below.
        var seed = 0UL;
        Gen.Const(() => ++seed).ForAll(CheckRun, iter: Runs);

        ProblemAssert.None(_problems);
        Assert.Equal(
            [
                "delivered hint", "failed quorum", "fallback", "joint quorum", "later cut", "pending hint",
                "skip after a timeout", "stale read",
            ],
            _situations.Order(StringComparer.Ordinal));
    }

    private static void RunRandomSteps(SimulatedCluster cluster, DeterministicRandom random)
    {
        var (down, isPartitioned) = ((string?)null, false);
        var changeAt = random.NextInt32(2 * Steps);
        for (var step = 0; step < Steps; step++)
        {
            var running = Nodes.Where(name => name != down).OrderBy(_ => random.NextInt32(1_000)).ToArray();
            var via = new NodeId(running[0]);
            if (step == changeAt)
            {
                cluster.Apply(new CommandAction(via, new NodeCommand.StageQuorum(default, new Quorum(5, 2, 2))));
                cluster.Apply(new CommandAction(via, new NodeCommand.CommitPlan(default)));
            }

            switch (random.NextInt32(8))
            {
                case 0 when down is null:
                    cluster.Crash(down = running[0]);
                    break;
                case 0:
                    cluster.Restart(down);
                    down = null;
                    break;
                case 1 when isPartitioned:
                    cluster.HealPartition();
                    isPartitioned = false;
                    break;
                case 1:
                    cluster.Partition(running[..2], [.. Nodes.Except(running[..2])]);
                    isPartitioned = true;
                    break;
                case < 5:
                    Send(cluster, SessionTestHarness.CreatePut("cart", $"v{step}"), new OperationId(via, step + 1));
                    break;
                default:
                    Send(cluster, SessionTestHarness.CreateGet("cart"), new OperationId(via, step + 1));
                    break;
            }

            cluster.Advance(random.NextInt32(3) == 0 ? 0.02 : 1.5);
        }
    }

    private static void Send(SimulatedCluster cluster, ClientRequest request, OperationId id) =>
        cluster.Session.Controls!.Apply(new RequestAction(id.Entry, request with { Operation = id }));

    private void CheckRun(ulong seed)
    {
        using var harness = new SessionTestHarness();
        var (cluster, random) = (new SimulatedCluster(harness.Runs, 5, true), new DeterministicRandom(seed));
        RunRandomSteps(cluster, random);
        var (session, tracker) = (cluster.Session, new KeyRequestTracker());
        var log = session.ReadLog(1, (int)session.LastEvent);
        var staleReads = new Staleness().Measure(HistoryReader.Read(log)).Stale;
        foreach (var arrival in log.Where(entry => entry.What is TraceEvent.RequestEntered))
        {
            var operation = ((TraceEvent.RequestEntered)arrival.What).Request.Operation;
            foreach (var reach in new[] { 30, session.LastEvent - arrival.Number + 1 })
            {
                var cursor = Math.Min(session.LastEvent, arrival.Number + random.NextInt32((int)reach));
                var facts = tracker.GetAt(session, cursor, Cart, new RingClientNames([]), operation);
                var moment = new Moment(
                    $"Seed {seed}, {operation} at event {cursor}", facts, session.SnapshotAt(cursor), arrival,
                    [.. log.Take((int)cursor)]);
                CheckRead(moment, staleReads);
                CheckQuorum(moment);
                CheckRoles(moment);
                CheckSkips(moment);
                CheckHints(moment);
                CheckCuts(moment);
            }
        }
    }

    private void CheckRead(Moment moment, ImmutableArray<StaleRead> staleReads)
    {
        var read = moment.Operation is { IsHeard: true, Response: ClientResponse.Read response } ? response : null;
        var missed = staleReads.FirstOrDefault(stale => stale.Read.Operation == read?.Operation.ToString()).Missed;
        Note("stale read", missed is not null);
        Expect(moment, "stale read", missed is null ? null : $"The read missed “{missed.Written!.Value.Text}”.",
            moment.Facts.StaleReadNote);
        var values = read?.Versions.Siblings.Select(version => Encoding.UTF8.GetString(version.Value.Span));
        Expect(moment, "returned values", string.Join(',', values ?? []),
            string.Join(',', moment.Flow.Client.ReturnedValues.Select(value => value.Text)));
    }

    private void CheckQuorum(Moment moment)
    {
        var decision = moment.Log.Select(entry => (entry.What as TraceEvent.OperationSettled)?.Response)
            .FirstOrDefault(response => response?.Operation == moment.Operation.Id);
        var (isReached, meter) = (decision is ClientResponse.Read or ClientResponse.Written, moment.Facts.Quorum);
        Note("failed quorum", decision is not null && !isReached);
        Expect(moment, "quorum reached", isReached, meter is { IsReached: true });
        if (isReached)
        {
            Note("joint quorum", decision!.Replicas.Succeeded.Length > decision.Replicas.Required);
            Expect(moment, "quorum size", decision.Replicas.Succeeded.Length, meter?.Required);
        }
    }

    private void CheckRoles(Moment moment)
    {
        var operation = moment.Operation;
        var counted = operation.Response?.Replicas ?? Participation.None;
        var fallbacks = counted.Hinted.Select(fallback => fallback.Holder).ToArray();
        var roles = counted.Succeeded.Select(node => (Node: node, IsFallback: fallbacks.Contains(node))).Concat(
            from sent in moment.Log.Select(entry => entry.What).OfType<WorldEvent.MessageSent>()
            let put = sent.Message as Message.ReplicaPut
            where put?.Operation == operation.Id
            select (Node: sent.Receiver, IsFallback: put.IntendedFor is not null));
        foreach (var lane in moment.Flow.Lanes.Where(lane => !lane.IsAbsent))
        {
            // A retry on a newer ring can give a node a second role.
            var known = roles.Where(role => role.Node == lane.Node).Select(role => role.IsFallback)
                .Distinct().ToArray();
            if (!operation.Replicas.IsEmpty && lane.Node == operation.Coordinator)
            {
                Expect(moment, $"role of {lane.Node}", FlowText.RoleCoordinator, lane.Role);
            }
            else if (known is [var isFallback])
            {
                Note("fallback", isFallback);
                var expected = isFallback ? FlowText.RoleFallback : FlowText.RoleReplica;
                Expect(moment, $"role of {lane.Node}", expected, lane.Role);
            }
        }
    }

    private void CheckSkips(Moment moment)
    {
        var start = moment.Log.LastOrDefault(
            entry => (entry.What as TraceEvent.Coordinating)?.Operation == moment.Operation.Id);
        var own = moment.Log.Where(entry => entry.Node == start?.Node && entry.Number < start?.Number)
            .Select(entry => entry.What).Reverse().TakeWhile(what => what is not TraceEvent.Started).ToArray();
        foreach (var lane in moment.Flow.Lanes.Where(one => one.Skip is not null || one.Role == FlowText.RoleSkipped))
        {
            var isDown = own.OfType<TraceEvent.PeerStatusChanged>()
                .FirstOrDefault(changed => changed.Peer == lane.Node)?.Status == PeerStatus.Down;
            var isSuspect = own.FirstOrDefault(what => what == new TraceEvent.PeerSuspected(lane.Node)
                || what == new TraceEvent.PeerHeardAgain(lane.Node)) is TraceEvent.PeerSuspected;
            Note("skip after a timeout", isSuspect && !isDown);
            var expected = isDown ? FlowText.SkipHeartbeatShort : isSuspect ? FlowText.SkipTimeoutShort : "no skip";
            Expect(moment, $"reason to skip {lane.Node}", expected, lane.Skip?.ShortNote);
            Expect(moment, $"{lane.Node} was chosen", false, moment.Operation.Replicas.Contains(lane.Node));
        }
    }

    private void CheckHints(Moment moment)
    {
        var written = moment.Log.Select(entry => entry.What).OfType<TraceEvent.HintKept>()
            .Where(kept => kept.Operation == moment.Operation.Id).ToArray();
        Expect(moment, "has hints", written.Length > 0, !moment.Flow.Handoffs.IsEmpty);
        foreach (var handoff in moment.Flow.Handoffs)
        {
            var (holder, target) = (moment.Snapshot.Nodes[handoff.Holder], moment.Snapshot.Nodes[handoff.Target]);
            if (handoff.DeliveredAt is not null)
            {
                Note("delivered hint", true);
                var stored = target.Rows.GetValueOrDefault(Cart)?.Context;
                Expect(moment, "delivered hint", true, written.First(kept => kept.Target == target.Id).Versions.Siblings
                    .All(version => stored?.Covers(version.Dot) == true));
            }
            else if (handoff.RemovedAt is null)
            {
                Note("pending hint", true);
                Expect(moment, "pending hint", true, holder.Hints.GetValueOrDefault(target.Id)?.ContainsKey(Cart));
                Expect(moment, "outage", target.Condition == NodeCondition.Down, handoff.Outages is [.., { To: null }]);
            }
        }
    }

    private void CheckCuts(Moment moment)
    {
        var later = moment.Snapshot.Faults.Values.Where(fault => fault.Since > moment.Arrival.At)
            .SelectMany(fault => fault.Barriers).ToArray();
        foreach (var arrow in moment.Flow.Arrows)
        {
            var isCut = later.Any(barrier => barrier.IsBetween(arrow.Sender, arrow.Receiver));
            Note("later cut", isCut);
            Expect(moment, "later cut", isCut, moment.Facts.IsCutLater(arrow.Sender, arrow.Receiver));
        }
    }

    /// <summary>Records that a situation occurred, so that the test fails if the runs stop producing it.</summary>
    private void Note(string situation, bool hasOccurred)
    {
        if (hasOccurred)
        {
            _situations.Add(situation);
        }
    }

    private void Expect<T>(Moment moment, string claim, T expected, T shown)
    {
        if (!EqualityComparer<T>.Default.Equals(expected, shown))
        {
            _problems.Add($"{moment.Name}: {claim}: expected '{expected}', but the picture has '{shown}'.");
        }
    }

    private sealed record Moment(
        string Name, RingRequests Facts, ClusterSnapshot Snapshot, LogEntry Arrival, LogEntry[] Log)
    {
        public RequestFlow Flow => Facts.Flow!;

        public OperationView Operation =>
            Snapshot.Operations.Single(one => one.Id == ((TraceEvent.RequestEntered)Arrival.What).Request.Operation);
    }
}

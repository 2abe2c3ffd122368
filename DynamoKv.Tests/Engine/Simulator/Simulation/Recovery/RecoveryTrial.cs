using DynamoKv.Engine.Node.MembershipChanges;
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation.Recovery;

/// <summary>Runs one <see cref="RecoveryCase"/> with the protocol of real nodes, and checks the outcome.</summary>
internal sealed class RecoveryTrial(RecoveryCase plan, ulong seed) : IDisposable
{
    private const int Tokens = 4;

    private static readonly NodeId A = new("A"), B = new("B");
    private static readonly Key[] Candidates = [.. Enumerable.Range(0, 2_000).Select(number => Key.Of($"k{number}"))];

    private readonly SimulationRun _run = StartRun(CreateScenario(plan.Size, plan.Quorum, seed));
    private readonly List<NodeId> _lost = [];
    private readonly HashSet<Key> _acknowledged = [];
    private readonly HashSet<Key> _deleted = [];
    private readonly List<string> _problems = [];
    private int _usedKeyCount;

    private IEnumerable<NodeId> Members => _run.Ring.Members.Select(member => member.Id);

    /// <summary>Returns one line for each broken promise.</summary>
    public List<string> Run()
    {
        _run.RunFor(1_000);
        var (early, during, late) = (Write(4), Write(4), Write(4));
        Write(12);
        Delete(early);
        LoseMembers();
        Delete(during);
        Write(12);
        ApplyRemedies();
        if (plan.HasAbsentMember)
        {
            _run.RunFor(2_000);
            _run.Apply(new RestartAction(B));
        }

        if (CheckRecovery("after the commands"))
        {
            Delete(late);
            RebuildFromRemovedNode();
        }

        return _problems;
    }

    public void Dispose() => _run.Dispose();

    public static Scenario CreateScenario(int size, Quorum quorum, ulong seed) => new()
    {
        Name = "recovery",
        Seed = seed,
        Members = [.. "ABCD"[..size].Select(name => new RingMember(new($"{name}"), Tokens))],
        Profile = ProtocolProfile.Production,
        Network = new() { Latency = Latency.Uniform(Ms(1), Ms(4)) },
        Node = new()
        {
            Quorum = quorum,
            RequestTimeout = Ms(300),
            Gossip = new() { Every = Ms(100), DownAfter = Ms(1_000), Seeds = [A] },
            Transfers = new() { RetryAfter = Ms(300) },
            Handoff = new() { DeliverEvery = Ms(300) },
            AntiEntropy = new() { Every = Ms(300) },
            Reaping = new() { Grace = Ms(500), Every = Ms(400), Settle = Ms(300) },
        },
    };

    private void LoseMembers()
    {
        _lost.AddRange(_run.Nodes.Reverse().Take(plan.Remedies.Length));
        var surviving = _run.Nodes.Except(_lost).SelectMany(_run.Rows).Select(row => row.Key).ToHashSet();
        _acknowledged.IntersectWith(surviving);
        foreach (var (node, remedy) in _lost.Zip(plan.Remedies))
        {
            _run.Apply(new CrashAction(node, remedy == Remedy.Rebuild ? CrashLoss.Disk : CrashLoss.Unsynced));
        }

        if (plan.HasAbsentMember)
        {
            _run.Apply(new CrashAction(B, CrashLoss.Unsynced));
        }

        _run.RunFor(2_000);
    }

    private void ApplyRemedies()
    {
        foreach (var (index, (node, remedy)) in _lost.Zip(plan.Remedies).Index())
        {
            if (remedy == Remedy.Rebuild)
            {
                _run.Apply(new RestartAction(node));
                _run.RunFor(plan.Waits ? 1_000 : 0);
                continue;
            }

            var join = remedy == Remedy.Replace
                ? new NodeCommand.StageJoin(0, new($"new{node}"), "", Tokens, null)
                : null;
            if (join is not null)
            {
                _run.Apply(new StartNodeAction(join.Node));
            }

            Remove(index > 0 && plan.UsesTwoMembers ? B : A, new NodeCommand.ForgetMember(default, node, join));
        }
    }

    // The operator repeats a command only if it was refused with the advice to try again.
    private void Remove(NodeId via, NodeCommand.ForgetMember command)
    {
        var succeededBefore = plan.Waits && Probe(via) is (false, false);
        for (var attempt = 0; attempt < 20; attempt++)
        {
            var forecast = Forecast(via, command);
            switch (_run.ExecuteCommand(via, command, 10))
            {
                case CommandAnswer.Refused refused when refused.Reason.Contains("Try again", StringComparison.Ordinal):
                    _run.RunFor(500);
                    continue;
                case CommandAnswer.Done:
                    CheckForecast(via, forecast, succeededBefore);
                    return;
                case var other:
                    _problems.Add($"The removal of {command.Node} was answered with {other}");
                    return;
            }
        }

        _problems.Add($"The removal of {command.Node} was never accepted.");
    }

    private ChangeForecast Forecast(NodeId via, NodeCommand.ForgetMember command)
    {
        var known = _run.Inspect(via)!.Membership;
        var down = _run.Nodes.Where(node => !_run.IsUp(node)).ToHashSet();
        return ChangeForecast.Create(
            known, ChangeForecast.PlanRemoval(known, command), RingFactory.With(_run.Ring.Options),
            _run.Scenario.Node, ProtocolProfile.Production, down);
    }

    private void CheckForecast(NodeId via, ChangeForecast forecast, bool succeededBefore)
    {
        if (!plan.Waits)
        {
            return;
        }

        var placement = _run.Inspect(via)!.Placement!;
        var replicas = Candidates.Min(key => placement.Current.PreferenceListOf(key, plan.Quorum.N).Count(_run.IsUp));
        Require(placement.Next is null || forecast.MinReplicas <= replicas, $"A key has only {replicas} replicas");

        _run.RunFor(1_500);
        var (readsFail, writesFail) = Probe(via);
        var pending = _run.Inspect(via)!.Placement!.Next;
        Require(forecast.Awaited.IsEmpty == (pending is null), "The change waits when it should not, or the reverse");
        var expected = pending is null
            ? (false, false)
            : (forecast.Keys.Reads.HasFailures, forecast.Keys.Writes.HasFailures);
        Require((readsFail, writesFail) == expected, $"Reads fail: {readsFail}, and writes fail: {writesFail}");

        var hasEnoughMembers = pending?.Members.Count(member => _run.IsUp(member.Id)) >= plan.Quorum.W;
        Require(!(succeededBefore && hasEnoughMembers && writesFail), "Writes fail that succeeded before the command");

        void Require(bool isTrue, string problem) =>
            _problems.AddRange(isTrue ? [] : [$"{problem}. The command said: {string.Join(' ', forecast.Describe())}"]);
    }

    // A removed machine boots with its old disk while a member rebuilds, and the other members are paused.
    private void RebuildFromRemovedNode()
    {
        var (removed, members) = (_lost.Except(Members).ToList(), Members.ToList());
        if (removed.Count == 0 || members.Count < 2)
        {
            return;
        }

        _run.RunFor(4_000);
        Assert.DoesNotContain(members.SelectMany(_run.Rows), row => _deleted.Contains(row.Key));
        members.Remove(A);
        members.ForEach(node => _run.Apply(new PauseAction(node)));
        _run.Apply(new CrashAction(A, CrashLoss.Disk));
        removed.Append(A).ToList().ForEach(node => _run.Apply(new RestartAction(node)));
        _run.RunFor(2_000);
        members.ForEach(node => _run.Apply(new ResumeAction(node)));
        Send(members[0], _deleted, CreateGet); // Read repair must not spread the copies before the audit starts.
        CheckRecovery("after a rebuild beside a removed node");
    }

    private bool CheckRecovery(string moment)
    {
        var deadline = _run.Now + TimeSpan.FromSeconds(30);
        do
        {
            _run.RunFor(500);
        }
        while (!Members.All(IsHealthy) && _run.Now < deadline);

        if (Members.Where(member => !IsHealthy(member)).ToList() is [var first, ..])
        {
            var waiting = _run.Inspect(first)?.Membership.WaitingFor ?? [];
            _problems.Add($"{first} is not healthy {moment}. The change waits for [{string.Join(", ", waiting)}].");
            return false;
        }

        var missing = Send(A, _acknowledged, CreateGet).Where(read => !HasValue(read.Value)).Select(read => read.Key);
        var deleted = Send(A, _deleted, CreateGet);
        var returned = deleted.Where(read => HasValue(read.Value)).Select(read => read.Key);
        var failed = deleted.Where(read => read.Value is not ClientResponse.Read).Select(read => read.Key);
        _problems.AddRange(missing.Take(1).Select(key => $"The write of {key} is unreadable {moment}."));
        _problems.AddRange(returned.Take(1).Select(key => $"The deleted key {key} is back {moment}."));
        _problems.AddRange(failed.Take(1).Select(key => $"The read of the deleted key {key} fails {moment}."));
        _problems.AddRange(Probe(A) is (false, false) ? [] : [$"Requests fail {moment}."]);
        return true;
    }

    private bool IsHealthy(NodeId member) =>
        _run.Inspect(member) is { IsRebuilding: false, Audit: null, Placement: { Next: null } placement } status
        && placement.Epoch == _run.Inspect(A)!.Placement!.Epoch
        && status.Handoff.Count == 0 && !status.Suspects.Any(placement.HasMember);

    /// <summary>Reads and then writes one new key for each combination of current and future replicas.</summary>
    private (bool ReadsFail, bool WritesFail) Probe(NodeId via)
    {
        var placement = _run.Inspect(via)!.Placement!;
        var keys = Candidates.Skip(_usedKeyCount).Except(_acknowledged).DistinctBy(key =>
        {
            var group = placement.GroupOf(RingPosition.OfKey(key));
            return string.Join(' ', group.Primaries.Concat(group.Next));
        }).ToList();
        var readsFail = Send(via, keys, CreateGet).Values.Any(response => response is not ClientResponse.Read);
        return (readsFail, Put(via, keys).Count < keys.Count);
    }

    private List<Key> Write(int count) => Put(A, [.. Candidates.Skip((_usedKeyCount += count) - count).Take(count)]);

    private List<Key> Put(NodeId via, List<Key> keys)
    {
        var stored = GetStoredKeys(Send(via, keys, (id, key) =>
            new ClientRequest.Put(id, key, RequestOptions.None, WriteContent.Text("milk"), null, false)));
        _acknowledged.UnionWith(stored);
        return stored;
    }

    // A delete that fails may or may not take effect.
    private void Delete(List<Key> keys)
    {
        _acknowledged.ExceptWith(keys);
        _deleted.UnionWith(
            GetStoredKeys(Send(A, keys, (id, key) => new ClientRequest.Delete(id, key, RequestOptions.None, null))));
    }

    private Dictionary<Key, ClientResponse> Send(
        NodeId via, IEnumerable<Key> keys, Func<OperationId, Key, ClientRequest> create)
    {
        Dictionary<OperationId, Key> sent = [];
        foreach (var key in keys)
        {
            var request = create(_run.NextOperation(via), key);
            sent.Add(request.Operation, key);
            _run.Apply(new RequestAction(via, request));
            _run.RunFor(1);
        }

        _run.RunFor(700);
        var responses = _run.TakeResponses().ToDictionary(response => sent[response.Operation]);
        Assert.Equal(sent.Count, responses.Count);
        return responses;
    }

    private static ClientRequest CreateGet(OperationId id, Key key) =>
        new ClientRequest.Get(id, key, RequestOptions.None);

    private static bool HasValue(ClientResponse response) =>
        response is ClientResponse.Read { Versions.HasLiveValue: true };

    private static List<Key> GetStoredKeys(Dictionary<Key, ClientResponse> responses) =>
        [.. responses.Where(response => response.Value is ClientResponse.Stored).Select(response => response.Key)];
}

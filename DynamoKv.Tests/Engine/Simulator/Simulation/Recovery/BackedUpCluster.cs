using DynamoKv.Engine.Node.Rollback;
using DynamoKv.Tests.Storage.Backup;

namespace DynamoKv.Tests.Simulation.Recovery;

/// <summary>A simulated cluster whose members can be backed up and restored. Requests and commands go to A.</summary>
internal sealed class BackedUpCluster : IDisposable
{
    private static readonly NodeId A = new("A");

    private readonly MemoryStoreFactory _stores = new();

    public BackedUpCluster(Scenario scenario)
    {
        Run = new SimulationRun(scenario, _stores);
        Run.RunFor(1_000);
    }

    public static NodeId Newcomer { get; } = new("new");

    public SimulationRun Run { get; }

    public IEnumerable<NodeId> UnhealthyMembers => Members.Where(member =>
        Run.Inspect(member) is not { IsRebuilding: false, Audit: null, Placement: { Next: null } placement } status
        || placement.Epoch != Run.Inspect(A)!.Placement!.Epoch
        || status.Handoff.Count > 0 || status.Suspects.Any(placement.HasMember));

    private IEnumerable<NodeId> Members => Run.Ring.Members.Select(member => member.Id);

    public void Dispose()
    {
        Run.Dispose();
        _stores.Dispose();
    }

    /// <summary>Returns false if a member is still unhealthy after 30 simulated seconds.</summary>
    public bool Settle() => RunUntil(() => !UnhealthyMembers.Any());

    public List<Key> Write(string prefix, int count)
    {
        var keys = Enumerable.Range(0, count).Select(number => Key.Of($"{prefix}{number}")).ToList();
        Store(keys, (id, key) =>
            new ClientRequest.Put(id, key, RequestOptions.None, WriteContent.Text("milk"), null, false));
        return keys;
    }

    public void DeleteAndReap(List<Key> keys)
    {
        Store(keys, (id, key) => new ClientRequest.Delete(id, key, RequestOptions.None, null));
        Assert.True(RunUntil(() => Members.All(member => FindStored(member, keys).Count == 0)));
    }

    public List<Key> FindStored(NodeId node, List<Key> keys) =>
        [.. Run.Rows(node).Select(row => row.Key).Intersect(keys)];

    public List<Key> FindReadable(List<Key> keys) =>
    [
        .. Send(keys, (id, key) => new ClientRequest.Get(id, key, RequestOptions.None))
            .Where(read => Assert.IsType<ClientResponse.Read>(read.Value).Versions.HasLiveValue)
            .Select(read => read.Key),
    ];

    public void Forget(NodeId node, CrashLoss loss)
    {
        Run.Apply(new CrashAction(node, loss));
        Run.RunFor(2_000);
        Assert.IsType<CommandAnswer.Done>(Run.ExecuteCommand(A, new NodeCommand.ForgetMember(default, node, null), 10));
        Assert.True(Settle());
    }

    public void Join(NodeId node, int tokens = 4)
    {
        Run.ExecuteCommand(A, new NodeCommand.StageJoin(default, node, "", tokens, null), 10);
        Assert.IsType<CommandAnswer.Done>(Run.ExecuteCommand(A, new NodeCommand.CommitPlan(default), 10));
    }

    /// <summary>Adds a member with enough tokens to take keys from every other member.</summary>
    public void Grow()
    {
        Run.Apply(new StartNodeAction(Newcomer));
        Join(Newcomer, tokens: 16);
        Assert.True(Settle());
    }

    public void Restart(NodeId node, CrashLoss loss)
    {
        Run.Apply(new CrashAction(node, loss));
        Run.Apply(new RestartAction(node));
    }

    public List<string> BackUp(NodeId node)
    {
        List<string> lines = [];
        Run.Apply(new CrashAction(node, CrashLoss.Memory));
        using (var store = _stores.Open(node))
        {
            TestBackups.Write(store, lines.Add);
        }

        Run.Apply(new RestartAction(node));
        Assert.True(Settle());
        return lines;
    }

    /// <summary>Starts a member on a new disk that holds a backup.</summary>
    public void Restore(NodeId node, List<string> backup)
    {
        Run.Apply(new CrashAction(node, CrashLoss.Disk));
        TestBackups.Restore(_stores, node, backup, VersionRules.For(Run.Scenario.Node.VersionMode));
        Run.Apply(new RestartAction(node));
    }

    /// <summary>Starts a member on a snapshot of a disk that held a backup.</summary>
    /// <remarks>A simulated snapshot has only the metadata that the node wrote, so this adds the marker.</remarks>
    public void ReturnToSnapshot(NodeId node, string snapshot)
    {
        Run.Apply(new CrashAction(node, CrashLoss.Memory));
        Run.Apply(new HealAction(snapshot));
        using (var store = _stores.Open(node))
        {
            RejoinTracker.MarkRestored(store);
            store.Commit();
        }

        Run.Apply(new RestartAction(node));
    }

    private bool RunUntil(Func<bool> isReached)
    {
        var deadline = Run.Now + TimeSpan.FromSeconds(30);
        do
        {
            Run.RunFor(500);
        }
        while (!isReached() && Run.Now < deadline);

        return isReached();
    }

    private void Store(List<Key> keys, Func<OperationId, Key, ClientRequest> create) =>
        Assert.All(Send(keys, create).Values, response => Assert.IsAssignableFrom<ClientResponse.Stored>(response));

    private Dictionary<Key, ClientResponse> Send(List<Key> keys, Func<OperationId, Key, ClientRequest> create)
    {
        Dictionary<OperationId, Key> sent = [];
        foreach (var key in keys)
        {
            var request = create(Run.NextOperation(A), key);
            sent.Add(request.Operation, key);
            Run.Apply(new RequestAction(A, request));
            Run.RunFor(1);
        }

        Run.RunFor(400);
        var responses = Run.TakeResponses().ToDictionary(response => sent[response.Operation]);
        Assert.Equal(sent.Count, responses.Count);
        return responses;
    }
}

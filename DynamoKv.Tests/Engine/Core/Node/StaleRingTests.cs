// Tests operations that are in flight while a membership change propagates through the cluster.
using DynamoKv.Tests.Storage;

namespace DynamoKv.Tests.Node;

public sealed class StaleRingTests : IDisposable
{
    private const string Cart = "cart";

    private readonly TestCluster _cluster = new(nodes: 4);
    private readonly NodeId _coordinator, _remainingReplica, _leavingReplica, _newReplica;
    private readonly Placement _transitionalPlacement;

    public StaleRingTests()
    {
        var replicas = _cluster.GetReplicas(Cart);
        (_coordinator, _remainingReplica, _leavingReplica, _newReplica) = (replicas[0], replicas[1], replicas[2], _cluster.GetNonReplica(Cart));
        _transitionalPlacement = new Placement(_cluster.Ring, HashRing.Build(_cluster.Ring.Members.Where(member => member.Id != _leavingReplica), new RingOptions()), Epoch: 1);
    }

    private Placement FinalPlacement => new(_transitionalPlacement.Next!, Next: null, Epoch: 2);

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Write_rejected_for_a_stale_ring_is_retried_on_the_new_ring(bool isRejectionFirst)
    {
        _cluster.SetPlacement(_remainingReplica, _transitionalPlacement);
        _cluster.SetPlacement(_leavingReplica, _transitionalPlacement);
        OperationId[] puts = [_cluster.Put(_coordinator, Cart, "milk"), .. SubmitPutBatch()];
        var get = _cluster.Get(_coordinator, Cart);

        UpdateCoordinatorAndDeliver(isRejectionFirst);

        Assert.All(puts, put => Assert.IsType<ClientResponse.Written>(_cluster.Responses.GetValueOrDefault(put)));
        Assert.IsType<ClientResponse.Read>(_cluster.Responses.GetValueOrDefault(get));
    }

    [Theory]
    [InlineData(true, false)]
    [InlineData(false, false)]
    [InlineData(true, true)]
    [InlineData(false, true)]
    public void Replica_that_rejected_a_write_still_receives_it_after_the_quorum_is_met(bool isRejectionFirst, bool isBulk)
    {
        _cluster.SetPlacement(_remainingReplica, _transitionalPlacement);
        var put = isBulk ? SubmitPutBatch()[^1] : _cluster.Put(_coordinator, Cart, "milk");
        _cluster.Deliver((_, receiver) => receiver != _remainingReplica);
        var written = Assert.IsType<ClientResponse.Written>(_cluster.Responses[put]);

        UpdateCoordinatorAndDeliver(isRejectionFirst);

        Assert.Equal(written.Versions, _cluster.GetStoredVersions(_remainingReplica, Cart));
        Assert.Equal(0, _cluster.Snapshot(_coordinator).PendingOperations);
    }

    [Fact]
    public void Retry_just_before_the_deadline_does_not_mark_replicas_as_suspected()
    {
        _cluster.SetPlacement(_remainingReplica, _transitionalPlacement);
        _cluster.Put(_coordinator, Cart, "milk");
        _cluster.Deliver().AdvanceTime(TimeSpan.FromMilliseconds(999));

        _cluster.SetPlacement(_coordinator, _transitionalPlacement);

        var coordinator = _cluster.AdvanceTime(TimeSpan.FromMilliseconds(1)).Snapshot(_coordinator);
        Assert.Equal(0, coordinator.PendingOperations);
        Assert.Empty(coordinator.Suspects);
    }

    [Fact]
    public void Put_if_absent_writes_to_the_new_replicas_when_the_ring_changes_after_its_read()
    {
        var put = _cluster.Put(_coordinator, Cart, "milk", onlyIfAbsent: true);

        UpdateCoordinatorAndDeliver(isRejectionFirst: false);

        Assert.Equal(Assert.IsType<ClientResponse.Written>(_cluster.Responses[put]).Versions, _cluster.GetStoredVersions(_newReplica, Cart));
    }

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void Coordinator_counts_toward_the_quorum_only_if_it_stores_the_write(bool isFull)
    {
        using var cluster = new TestCluster(nodes: 4, new NodeOptions { Coordinator = CoordinatorChoice.EntryNode });
        cluster.IsDiskFull = node => isFull && node == _newReplica;
        cluster.SetPlacement(_remainingReplica, _transitionalPlacement);
        cluster.SetPlacement(_leavingReplica, _transitionalPlacement);
        var put = cluster.Put(_newReplica, Cart, "milk");

        cluster.Deliver().SetPlacement(_newReplica, _transitionalPlacement);

        var written = Assert.IsType<ClientResponse.Written>(cluster.Deliver().Responses[put]);
        Assert.Equal(!isFull, written.Replicas.Succeeded.Contains(_newReplica));
        Assert.Equal(isFull ? SiblingSet.Empty : written.Versions, cluster.GetStoredVersions(_newReplica, Cart));
    }

    [Fact]
    public void Coordinator_that_stands_in_for_another_replica_on_the_new_ring_stores_a_hint_for_it()
    {
        var options = new NodeOptions { Coordinator = CoordinatorChoice.EntryNode, Handoff = new() };
        using var cluster = new TestCluster(nodes: 4, options, ProtocolFeatures.SafeHints);
        var (fallback, newer) = (_newReplica, new Placement(cluster.Ring, Next: null, Epoch: 1));
        cluster.SetPlacement(_coordinator, newer);
        cluster.SetPlacement(_leavingReplica, newer);
        cluster.Suspect(fallback, _remainingReplica);
        cluster.Put(fallback, Cart, "milk");
        cluster.Deliver().Step(fallback, NodeInput.MessageReceived(_remainingReplica, new Message.Pong()));
        cluster.Suspect(fallback, _leavingReplica);

        cluster.SetPlacement(fallback, newer);

        Assert.NotNull(cluster.GetStore(fallback).ReadHint(_leavingReplica, Key.Of(Cart)));
    }

    [Fact]
    public void Read_discards_a_response_sent_before_the_new_replica_received_its_data()
    {
        var milk = TestRows.CreateValue("milk");
        _cluster.GetStore(_remainingReplica).Write(Key.Of(Cart), milk);
        _cluster.GetStore(_leavingReplica).Write(Key.Of(Cart), milk);
        SetPlacementOnAllNodes(_transitionalPlacement);
        var get = _cluster.Get(_coordinator, Cart);
        _cluster.Deliver((_, receiver) => receiver == _newReplica);

        _cluster.GetStore(_newReplica).Write(Key.Of(Cart), milk);
        SetPlacementOnAllNodes(FinalPlacement);
        _cluster.Deliver((message, receiver) => receiver == _leavingReplica || message is Message.ReplicaGetRefused);
        _cluster.DeadNodes.Add(_remainingReplica);

        Assert.Equal(milk, Assert.IsType<ClientResponse.Read>(_cluster.Deliver().Responses[get]).Versions);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void New_replica_counts_toward_the_quorum_when_a_rejected_write_is_retried(bool isFirstToReject)
    {
        SetPlacementOnAllNodes(_transitionalPlacement);
        var get = _cluster.Get(_coordinator, Cart);
        SetPlacementOnAllNodes(FinalPlacement);
        _cluster.DeadNodes.Add(_remainingReplica);

        _cluster.Deliver((_, receiver) => receiver == (isFirstToReject ? _newReplica : _leavingReplica)).Deliver();

        Assert.Equal([_coordinator, _newReplica], Assert.IsType<ClientResponse.Read>(_cluster.Responses[get]).Replicas.Succeeded.ToArray());
    }

    [Fact]
    public void Outsider_with_an_outdated_ring_completes_a_read_only_on_the_new_ring()
    {
        using var cluster = new TestCluster(nodes: 4, new NodeOptions { Coordinator = CoordinatorChoice.EntryNode });
        var milk = TestRows.CreateValue("milk");
        cluster.GetStore(_remainingReplica).Write(Key.Of(Cart), milk);
        cluster.GetStore(_newReplica).Write(Key.Of(Cart), milk);
        cluster.SetPlacement(_coordinator, _transitionalPlacement);
        cluster.SetPlacement(_remainingReplica, _transitionalPlacement);

        var get = cluster.Get(_newReplica, Cart);
        Assert.False(cluster.Deliver().Responses.ContainsKey(get));
        cluster.SetPlacement(_newReplica, _transitionalPlacement);

        Assert.Equal(milk, Assert.IsType<ClientResponse.Read>(cluster.Deliver().Responses[get]).Versions);
    }

    [Fact]
    public void Hedged_read_asks_the_old_and_the_new_replicas_while_the_key_moves()
    {
        using var cluster = new TestCluster(nodes: 4, new NodeOptions { HedgeAfter = TimeSpan.MaxValue });
        cluster.SetPlacement(_coordinator, _transitionalPlacement);
        cluster.DeadNodes.Add(_remainingReplica);

        var get = cluster.Get(_coordinator, Cart);

        var read = Assert.IsType<ClientResponse.Read>(cluster.Deliver().Responses[get]);
        Assert.Equal([_coordinator, _leavingReplica, _newReplica], read.Replicas.Succeeded.ToArray());
    }

    public void Dispose() => _cluster.Dispose();

    private OperationId[] SubmitPutBatch() => _cluster.SubmitBatch(
        _coordinator, Enumerable.Repeat(new ClientRequest.Put(default, Key.Of(Cart), RequestOptions.None, WriteContent.Text("eggs"), null, false), 2));

    private void SetPlacementOnAllNodes(Placement placement)
    {
        foreach (var node in _cluster.NodeIds)
        {
            _cluster.SetPlacement(node, placement);
        }
    }

    private void UpdateCoordinatorAndDeliver(bool isRejectionFirst)
    {
        _cluster.Deliver((_, receiver) => isRejectionFirst || receiver != _coordinator);
        _cluster.SetPlacement(_coordinator, _transitionalPlacement);
        _cluster.Deliver();
    }
}

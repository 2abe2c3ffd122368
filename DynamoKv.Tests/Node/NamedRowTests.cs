// What replicas are spared when a coordinator names its own row, and where they are not.
using DynamoKv.Tests.Node.Transfers;

namespace DynamoKv.Tests.Node;

public sealed class NamedRowTests : IDisposable
{
    private static readonly NodeId A = TransferWorld.Id('A'), B = TransferWorld.Id('B'), C = TransferWorld.Id('C');
    private static readonly Key Cart = TransferWorld.KeyOf(29);
    private static readonly SiblingSet Shared = TransferWorld.Value(Cart.Text), Concurrent = TransferWorld.Value("other", node: "X");

    // Trees take three steps to build, and are not compared while a test runs.
    private static readonly NodeOptions Options = new()
    {
        AntiEntropy = new AntiEntropyOptions { BuildRows = 10, Leaves = 4, Every = TimeSpan.FromDays(100) },
    };

    private readonly TransferWorld _world = new TransferWorld("ABC", Options, ScanPace.OfRealNode).Fill(30);

    private SiblingSet WhatWasRead => Assert.IsType<ClientResponse.Read>(Assert.Single(_world.Responses)).Versions;

    private IEnumerable<NodeId> Matched => _world.Sent.Where(sent => sent.Message is Message.ReplicaGetMatched).Select(sent => sent.Sender);

    public void Dispose() => _world.Dispose();

    [Fact]
    public void Replicas_that_hold_the_row_of_the_coordinator_neither_read_nor_send_it()
    {
        Start().Read(A, Cart);
        _world.RunFor(1);

        Assert.Equal(Shared, WhatWasRead);
        Assert.Equal([B, C], Matched);
        Assert.Equal([Cart], _world.LookedFor);
    }

    [Fact]
    public void A_replica_with_another_row_sends_it_and_all_are_repaired()
    {
        _world.Put(B, Cart, Concurrent);

        Start().Read(A, Cart);
        _world.RunFor(1);

        Assert.Equal([C], Matched);
        Assert.Equal(2, WhatWasRead.Siblings.Length);
        Assert.All([A, B, C], node => Assert.Equal(WhatWasRead, _world.Held(node, Cart)));
    }

    [Fact]
    public void A_replica_with_the_same_row_and_a_hint_of_its_key_sends_both()
    {
        Start().Keep(B, new Hint(TransferWorld.Id('D'), Cart, Concurrent, _world.Now));

        _world.Read(A, Cart);
        _world.RunFor(1);

        Assert.Equal([C], Matched);
        Assert.Equal(2, WhatWasRead.Siblings.Length);
    }

    [Fact]
    public void A_replica_whose_trees_are_not_built_yet_reads_its_disk()
    {
        Start().Restart(B);

        _world.Read(A, Cart);
        _world.RunFor(1);

        Assert.Equal([C], Matched);
        Assert.Equal(Shared, WhatWasRead);
    }

    [Fact]
    public void A_match_of_another_digest_than_the_read_has_named_is_no_answer()
    {
        Start().Fate = message => message is Message.ReplicaGet ? [] : [TimeSpan.Zero];
        _world.Read(A, Cart);
        var operation = _world.Sent[^1].Message.About!.Value;

        _world.Hand(B, A, new Message.ReplicaGetMatched(operation, Shared.Digest));
        _world.Hand(C, A, new Message.ReplicaGetMatched(operation, Concurrent.Digest));
        Assert.Empty(_world.Responses);

        _world.Hand(C, A, new Message.ReplicaGetMatched(operation, Shared.Digest));
        Assert.Equal(Shared, WhatWasRead);
    }

    [Fact]
    public void Replicas_write_unread_over_the_row_that_the_coordinator_has_replaced()
    {
        Start().Write(A, Cart);
        _world.RunFor(1);

        Assert.Equal([Cart], _world.LookedFor);
        Assert.All([B, C], node => Assert.Equal(Written().Versions, _world.Held(node, Cart)));
    }

    [Fact]
    public void A_replica_with_another_row_keeps_what_the_put_has_not_seen()
    {
        _world.Put(B, Cart, Concurrent);

        Start().Write(A, Cart);
        _world.RunFor(1);

        Assert.Equal([Cart, Cart], _world.LookedFor);
        Assert.Equal([.. Written().Versions.Siblings, .. Concurrent.Siblings], _world.Held(B, Cart).Siblings);
    }

    [Fact]
    public void A_copy_that_comes_again_after_a_later_put_changes_nothing()
    {
        Start().Write(A, Cart);
        var first = _world.Sent[^1].Message;
        _world.RunFor(1).Write(A, Cart);

        _world.RunFor(1).Hand(A, B, first);

        Assert.Equal(_world.Held(A, Cart), _world.Held(B, Cart));
    }

    private ClientResponse.Written Written() => Assert.IsType<ClientResponse.Written>(Assert.Single(_world.Responses));

    private TransferWorld Start()
    {
        foreach (var node in (NodeId[])[A, B, C])
        {
            _world.Restart(node);
            _world.ScopeOf(node).SendsDigests = true;
        }

        return _world.RunFor(1);
    }
}

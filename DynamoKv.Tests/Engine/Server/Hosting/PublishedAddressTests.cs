using DynamoKv.Engine.Hosting;
using DynamoKv.Engine.Hosting.Supervision;
using DynamoKv.Engine.Networking;
using DynamoKv.Engine.Node.Gossiping;
using static DynamoKv.Tests.Hosting.NodeHostHelpers;

namespace DynamoKv.Tests.Hosting;

/// <summary>Tests when a node replaces the address in its member record with its configured address.</summary>
public sealed class PublishedAddressTests : IDisposable
{
    private const string Private = "http://10.0.0.1:8081";
    private const string Moved = "http://10.0.0.9:8081";

    private readonly MemoryStoreFactory _stores = new();

    public void Dispose() => _stores.Dispose();

    [Fact]
    public void An_upgraded_node_keeps_its_forwarded_address_until_its_own_address_changes()
    {
        StoreForwardedMembership();

        Assert.Equal(("", "", Moved, Private), (Start(Private), Start(Private), Start(Moved), Start(Private)));
    }

    [Fact]
    public void A_new_node_keeps_the_address_that_an_operator_adds_it_at() => Assert.Equal("", Start(Private));

    [Fact]
    public void A_node_with_an_empty_disk_and_seeds_publishes_its_address() =>
        Assert.Equal(Moved, Start(Moved, "http://10.0.0.2:8081"));

    [Fact]
    public void An_upgraded_node_whose_cluster_has_moved_publishes_its_address()
    {
        StoreForwardedMembership();

        Assert.Equal(Moved, Start(Moved, "http://10.0.0.8:8081"));
    }

    private void StoreForwardedMembership()
    {
        using var store = _stores.Open(Node1);
        var record = new Founder(new RingMember(Node1), "http://gateway:7001").ToRecord();
        store.WriteMetadata(MembershipRole.MembershipStorageKey, MembershipFormat.Encode([record]));
        store.Commit();
    }

    private string Start(string address, params string[] seeds)
    {
        var options = new NodeHostOptions { Address = address, Contacts = new([.. seeds]) };
        using var incarnation = HostedIncarnation.Open(
            Node1, FastOptions, options, _stores, TimeSpan.Zero, new(), new DisconnectedTransport(), TimeProvider.System);
        incarnation.Store.Commit();
        return incarnation.Node.Scope.Environment.AdvertisedAddress!;
    }

    private sealed class DisconnectedTransport : ITransport
    {
        public void Send(NodeId receiver, Message message)
        {
        }
    }
}

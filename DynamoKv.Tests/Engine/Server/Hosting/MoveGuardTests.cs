using DynamoKv.Engine.Hosting;
using DynamoKv.Engine.Hosting.Members;
using DynamoKv.Engine.Node.Gossiping;
using static DynamoKv.Tests.Hosting.NodeHostHelpers;

namespace DynamoKv.Tests.Hosting;

/// <summary>Tests when a data folder needs --moved to start at another address.</summary>
public sealed class MoveGuardTests : IDisposable
{
    private const string Old = "http://127.0.0.1:8081";
    private const string New = "http://127.0.0.1:7081";
    private const string Peer = "http://127.0.0.1:8082";

    private readonly MemoryStoreFactory _stores = new();

    public void Dispose() => _stores.Dispose();

    [Theory]
    [InlineData(New, Peer)]
    [InlineData(New, null)]
    [InlineData(New, "node-2=" + Peer)]
    [InlineData(New, "https://localhost:8082")]
    [InlineData("http://127.0.0.2:8081", Peer)]
    [InlineData("http://127.0.0.1:0", Peer)]
    [InlineData("http://0.0.0.0:8081", Peer)]
    public void A_new_address_is_refused_every_time_if_the_node_would_contact_its_peers(string address, string? contact)
    {
        JoinAt(Old);

        Assert.Throws<StoreRefusedException>(() => Start(address, contact));
        var error = Assert.Throws<StoreRefusedException>(() => Start(address, contact));

        Assert.Contains($"last ran at {Old}", error.Message, StringComparison.Ordinal);
        Assert.Equal(Peer, Start(Old));
    }

    [Theory]
    [InlineData("https://127.0.0.1:8081")]
    [InlineData("http://localhost:8081")]
    public void Another_spelling_is_not_a_move(string address)
    {
        JoinAt(Old);

        Assert.Equal(Peer, Start(address));
    }

    [Fact]
    public void The_option_is_needed_once_for_each_move()
    {
        JoinAt(Old);

        Start(New, isMoved: true);

        Assert.Equal(Peer, Start(New));
        Assert.Throws<StoreRefusedException>(() => Start("http://127.0.0.1:6081"));
    }

    [Fact]
    public void A_node_that_forgets_its_peers_needs_no_option()
    {
        JoinAt(Old);

        Assert.Equal("", Start(New, "http://127.0.0.1:7082"));
    }

    [Fact]
    public void A_node_without_peers_needs_no_option()
    {
        JoinAt(Old);
        StoreMembers(Old, peerPhase: MemberPhase.Removed);

        Assert.Equal(Peer, Start(New));
    }

    [Theory]
    [InlineData(Old, Peer)]
    [InlineData("http://gateway:7001", null)]
    public void A_folder_of_the_last_release_starts_only_at_its_old_address(string published, string? contact)
    {
        Start(Old, contact, hasGuard: false);
        StoreMembers(published);

        Assert.Throws<StoreRefusedException>(() => Start(New, contact));
        Assert.Equal(Peer, Start(Old, contact));
    }

    [Fact]
    public void A_folder_of_the_last_release_starts_at_a_wildcard_address()
    {
        StoreMembers("http://gateway:7001");

        Assert.Equal(Peer, Start("http://0.0.0.0:8081", contact: null));
    }

    [Fact]
    public void A_node_that_moved_during_a_rollback_needs_no_option()
    {
        JoinAt(Old);
        Start(New, hasGuard: false);
        StoreMembers(New);

        Assert.Equal(Peer, Start(New));
    }

    private void JoinAt(string address)
    {
        Start(address);
        StoreMembers(address);
    }

    private void StoreMembers(string ownAddress, MemberPhase peerPhase = MemberPhase.Joined)
    {
        using var store = _stores.Open(Node1);
        MemberRecord[] members =
        [
            new Founder(new RingMember(Node1), ownAddress).ToRecord() with { ChangedAt = new Instant(1) },
            new Founder(new RingMember(Node2), Peer).ToRecord() with { Phase = peerPhase },
        ];
        store.WriteMetadata(MembershipRole.MembershipStorageKey, MembershipFormat.Encode(members));
        store.Commit();
    }

    // Returns the peer's stored address. Without the guard, the node stores what release 0.12.0 does.
    private string? Start(string address, string? contact = Peer, bool isMoved = false, bool hasGuard = true)
    {
        using var store = _stores.Open(Node1);
        var options = new NodeHostOptions
        {
            Address = address,
            Contacts = new(contact is null ? [] : [contact]),
            MoveGuard = hasGuard ? new(address, isMoved) : null,
        };
        MembershipBootstrapper.InitializeStore(store, options, new Quorum(3, 2, 2));
        store.Commit();
        return MembershipBootstrapper.ReadMembers(store).FirstOrDefault(member => member.Id == Node2)?.Address;
    }
}

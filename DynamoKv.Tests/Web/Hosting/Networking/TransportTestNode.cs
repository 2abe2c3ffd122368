using System.Collections.Concurrent;
using System.Net;
using DynamoKv.Engine.Networking;
using DynamoKv.Engine.Networking.Handshakes;
using DynamoKv.Tests.Networking;
using DynamoKv.Web.Hosting.Networking;

namespace DynamoKv.Tests.Hosting.Networking;

/// <summary>A node's transport and listener on a free loopback port, without the rest of the node.</summary>
internal sealed class TransportTestNode : IAsyncDisposable
{
    public const string Secret = "correct horse battery staple";

    private TransportTestNode(PeerTransport transport, NodeListener listener, RecordingMessageReceiver inbox, ConcurrentQueue<TransportNotice> notices) =>
        (Transport, Listener, Inbox, Notices) = (transport, listener, inbox, notices);

    public PeerTransport Transport { get; }

    public NodeListener Listener { get; }

    public RecordingMessageReceiver Inbox { get; }

    public ConcurrentQueue<TransportNotice> Notices { get; }

    public string Address => Listener.Address;

    public required NodeId Id { get; init; }

    public static TransportOptions CreateOptions(string id) => new(new NodeId(id), "test-cluster")
    {
        Secrets = ClusterSecrets.Of(Secret),
        FirstRest = TimeSpan.FromMilliseconds(10),
        LongestRest = TimeSpan.FromMilliseconds(50),
        ConnectWithin = TimeSpan.FromSeconds(15), // Test machines can be heavily loaded.
        AnswerWithin = TimeSpan.FromSeconds(15),
    };

    public static Task<TransportTestNode> StartAsync(string id, IPeerRequestHandler? rpcHandler = null, RecordingMessageReceiver? inbox = null) =>
        StartAsync(CreateOptions(id), rpcHandler, inbox);

    public static async Task<TransportTestNode> StartAsync(TransportOptions options, IPeerRequestHandler? rpcHandler = null, RecordingMessageReceiver? inbox = null)
    {
        var received = inbox ?? new RecordingMessageReceiver();
        var notices = new ConcurrentQueue<TransportNotice>();
        var transport = new PeerTransport(options with { Noticed = notices.Enqueue }, received, rpcHandler ?? new FakePeerRpcHandler());
        var listener = await NodeListener.StartAsync(transport, new IPEndPoint(IPAddress.Loopback, 0));
        return new TransportTestNode(transport, listener, received, notices) { Id = options.Self };
    }

    /// <summary>Adds every node's address to every other node's address book.</summary>
    public static void ShareAddresses(params TransportTestNode[] all)
    {
        foreach (var member in all)
        {
            member.Transport.SetMembers(all.Select(other => (other.Id, other.Address)));
        }
    }

    public void Send(NodeId receiver, long number) =>
        Transport.Send(receiver, new Message.ReplicaPutAcknowledged(new OperationId(Id, number)));

    /// <summary>Resends until the receiver gets a message, because the transport may drop messages.</summary>
    public async Task SendUntilReceivedAsync(TransportTestNode receiver)
    {
        var before = receiver.Inbox.Count;
        await WaitUntilAsync(
            () =>
            {
                Send(receiver.Id, 0);
                return receiver.Inbox.Count > before;
            },
            $"{receiver.Id} receives from {Id}");
    }

    public PeerMetrics GetPeerMetrics(NodeId peer) => Transport.Snapshot().Peers.Single(metrics => metrics.Peer == peer);

    /// <summary>Polls every 5 ms until the condition holds, and fails the test after <see cref="Eventually.Timeout"/>.</summary>
    public static async Task WaitUntilAsync(Func<bool> condition, string description)
    {
        using var timeout = new CancellationTokenSource(Eventually.Timeout);
        using var pollTimer = new PeriodicTimer(TimeSpan.FromMilliseconds(5));
        while (!condition())
        {
            Assert.False(timeout.IsCancellationRequested, $"Timed out waiting until {description}.");
            await pollTimer.WaitForNextTickAsync(CancellationToken.None);
        }
    }

    public async ValueTask DisposeAsync()
    {
        Inbox.DeliveryGate.Set();
        await Transport.DisposeAsync();
        await Listener.DisposeAsync();
    }
}

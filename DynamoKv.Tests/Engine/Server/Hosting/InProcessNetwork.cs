// In-process test doubles for the network transport and the seed client.
using System.Collections.Concurrent;
using DynamoKv.Engine.Hosting;
using DynamoKv.Engine.Networking;

namespace DynamoKv.Tests.Hosting;

/// <summary>Delivers each message directly to the receiver's queue and counts the messages per sender.</summary>
internal sealed class InProcessNetwork
{
    private readonly ConcurrentDictionary<NodeId, IMessageReceiver> _receivers = new();
    private readonly ConcurrentDictionary<NodeId, int> _sentCounts = new();

    /// <summary>An optional hook that sees each message before delivery and returns true to intercept it.</summary>
    public Func<Message, bool>? Interceptor { get; set; }

    /// <summary>The nodes that have announced a shutdown, or null to ignore such announcements.</summary>
    public ConcurrentBag<NodeId>? StoppingNodes { get; init; }

    public ITransport Connect(INodeHost host)
    {
        _receivers[host.Id] = host;
        return new InProcessTransport(this, host.Id);
    }

    /// <summary>Drops all further messages to and from the node.</summary>
    public void Disconnect(NodeId node) => _receivers.TryRemove(node, out _);

    /// <summary>Returns the number of operation messages that the node has sent, excluding gossip.</summary>
    public int CountSentBy(NodeId node) => _sentCounts.GetValueOrDefault(node);

    private sealed class InProcessTransport(InProcessNetwork network, NodeId sender) : ITransport
    {
        public bool IsAway(NodeId peer) => network.StoppingNodes?.Contains(peer) == true;

        public bool AnnounceStop()
        {
            network.StoppingNodes?.Add(sender);
            return network.StoppingNodes is not null;
        }

        public void Send(NodeId receiver, Message message)
        {
            if (message is Message.OfOperation)
            {
                network._sentCounts.AddOrUpdate(sender, 1, (_, count) => count + 1);
            }

            if (network.Interceptor?.Invoke(message) != true
                && network._receivers.ContainsKey(sender) && network._receivers.TryGetValue(receiver, out var target))
            {
                target.TryReceive(sender, message);
            }
        }
    }
}

/// <summary>Sends requests directly to in-process seed nodes, which are looked up by address.</summary>
internal sealed class InProcessSeedClient(NodeId caller, IReadOnlyDictionary<string, IPeerRequestHandler> handlers) : ISeedRequestSender
{
    public Task<ReadOnlyMemory<byte>> AskAsync(string address, string subject, ReadOnlyMemory<byte> question, CancellationToken cancellation) =>
        handlers.TryGetValue(address, out var handler)
            ? handler.AnswerAsync(caller, subject, question, cancellation)
            : throw new SeedSilentException(address, $"No node is listening at {address}.");
}

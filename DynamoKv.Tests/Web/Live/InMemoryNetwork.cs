using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using DynamoKv.Engine.Networking;

namespace DynamoKv.Tests.Live;

/// <summary>An in-process network that delivers messages and RPCs between nodes that are not isolated.</summary>
internal sealed class InMemoryNetwork : IDisposable
{
    private readonly ConcurrentDictionary<NodeId, InMemoryNodeHost> _hosts = new();
    private readonly ConcurrentDictionary<NodeId, IPeerRequestHandler> _rpcHandlers = new();
    private readonly ConcurrentDictionary<NodeId, bool> _isolatedNodes = new();
    private readonly ConcurrentDictionary<NodeId, Func<Task>> _rpcDelays = new();
    private CancellationTokenSource _streamCancellation = new();

    public void Register(InMemoryNodeHost host) => _hosts[host.Id] = host;

    public void Register(NodeId node, IPeerRequestHandler handler) => _rpcHandlers[node] = handler;

    public void Send(NodeId sender, NodeId receiver, Message message)
    {
        if (!_isolatedNodes.ContainsKey(sender) && !_isolatedNodes.ContainsKey(receiver) && _hosts.TryGetValue(receiver, out var host))
        {
            host.TryReceive(sender, message);
        }
    }

    /// <summary>Isolates a node: drops all of its traffic and breaks the open streams.</summary>
    public void Isolate(NodeId node)
    {
        _isolatedNodes[node] = true;
        Interlocked.Exchange(ref _streamCancellation, new CancellationTokenSource()).Cancel();
    }

    /// <summary>Makes every later RPC to the node wait for the given task first.</summary>
    public void DelayRpcs(NodeId node, Func<Task> until) => _rpcDelays[node] = until;

    public void Reconnect(NodeId node) => _isolatedNodes.TryRemove(node, out _);

    public void Dispose() => _streamCancellation.Dispose();

    public IPeerRequestSender CreateRpcClient(NodeId caller) => new InMemoryRpcClient(this, caller);

    private sealed class InMemoryRpcClient(InMemoryNetwork network, NodeId caller) : IPeerRequestSender, ISeedRequestSender
    {
        public Task<ReadOnlyMemory<byte>> AskAsync(string address, string subject, ReadOnlyMemory<byte> question, CancellationToken cancellation) =>
            new NodeId(new Uri(address).Host) is var node && network._rpcHandlers.TryGetValue(node, out var handler)
                ? handler.AnswerAsync(caller, subject, question, cancellation)
                : throw new SeedSilentException(address, $"No node responded at {address}.");

        public async Task<ReadOnlyMemory<byte>> AskAsync(NodeId peer, string subject, ReadOnlyMemory<byte> question, CancellationToken cancellation)
        {
            if (network._rpcDelays.TryGetValue(peer, out var until))
            {
                await until().WaitAsync(cancellation);
            }

            return await GetHandler(peer).AnswerAsync(caller, subject, question, cancellation);
        }

        public async IAsyncEnumerable<ReadOnlyMemory<byte>> FollowAsync(
            NodeId peer, string subject, ReadOnlyMemory<byte> question, [EnumeratorCancellation] CancellationToken cancellation)
        {
            using var linked = CancellationTokenSource.CreateLinkedTokenSource(cancellation, network._streamCancellation.Token);
            await foreach (var answer in GetHandler(peer).StreamAsync(caller, subject, question, linked.Token))
            {
                yield return answer;
            }
        }

        private IPeerRequestHandler GetHandler(NodeId peer) =>
            !network._isolatedNodes.ContainsKey(peer) && !network._isolatedNodes.ContainsKey(caller) && network._rpcHandlers.TryGetValue(peer, out var handler)
                ? handler
                : throw new PeerSilentException(peer, $"{peer} can't be reached.");
    }
}

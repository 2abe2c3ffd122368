// Where peers are, and what the log should say of them.
using System.Collections.Concurrent;
using DynamoKv.Engine.Networking.Faults;
using DynamoKv.Engine.Networking.Handshakes;

namespace DynamoKv.Engine.Networking;

public sealed partial class GrpcTransport
{
    private readonly ConcurrentDictionary<Task, byte> _owned = new();
    private long _calleesRefused;

    // What the peer says itself comes first; every other try goes to where it was made a member, in case that was
    // wrong.
    private async Task<string> FindAsync(NodeId peer, int tries, CancellationToken cancellation)
    {
        if (!MayCall(peer))
        {
            throw new HandshakeException($"Cannot connect to {peer} because it is not a cluster member.");
        }

        if (Faults.IsBlocked(peer, LinkDirections.Outgoing))
        {
            throw new IOException($"An injected fault is blocking traffic to {peer}."); // as any broken network, and no matter of trust
        }

        var own = _book.Find(peer);
        var recorded = Volatile.Read(ref _members).GetValueOrDefault(peer);
        return own is not null && (tries % 2 == 0 || string.IsNullOrEmpty(recorded)) ? own
            : !string.IsNullOrEmpty(recorded) ? await NodePortOfAsync(recorded, cancellation).ConfigureAwait(false)
            : throw new HandshakeException($"The address of {peer} is unknown.");
    }

    private async Task<string> NodePortOfAsync(string address, CancellationToken cancellation)
    {
        if (!_book.IsAcceptable(address, out var known))
        {
            throw new HandshakeException(
                $"Cannot connect to {address}. Either the address is invalid, or it is on another machine and no cluster secret is configured.");
        }

        return _options.FindNodePort is { } find
            ? await find(known, cancellation).WaitAsync(_options.ConnectWithin, _time, cancellation).ConfigureAwait(false)
            : known;
    }

    private void Notice(TransportNotice notice) => Notice(notice, isNews: true);

    // All are counted, and each is told once.
    private void Notice(TransportNotice notice, bool isNews)
    {
        if (notice.Kind is TransportNoticeKind.CalleeRefused or TransportNoticeKind.Twin)
        {
            Interlocked.Increment(ref _calleesRefused);
        }

        if (isNews)
        {
            _options.Noticed?.Invoke(notice);
        }
    }

    // A task that nobody awaits now: whoever disposes the transport does.
    private void Own(Task task)
    {
        if (task.IsCompleted)
        {
            return;
        }

        _owned.TryAdd(task, 0);
        task.ContinueWith(done => _owned.TryRemove(done, out _), CancellationToken.None, TaskContinuationOptions.ExecuteSynchronously, TaskScheduler.Default);
    }
}

using DynamoKv.Engine.Hosting;

namespace DynamoKv.Web.Hosting.Watching;

/// <summary>
/// What a node says of itself. Instruments can't await, so the node is asked before somebody collects: whoever scrapes
/// waits a quarter of a second at most, and of a slower node gets the answer before. What is old is not told.
/// </summary>
internal sealed class NodeSamples(INodeHost host, TimeProvider time)
{
    /// <summary>How often the node is asked where a collector is sent to without asking.</summary>
    public static readonly TimeSpan Every = TimeSpan.FromSeconds(10);

    private static readonly TimeSpan FreshFor = TimeSpan.FromSeconds(15);
    private static readonly TimeSpan RecentFor = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan Patience = TimeSpan.FromMilliseconds(250);

    private readonly Lock _gate = new();
    private Task _asking = Task.CompletedTask;
    private volatile Said? _said;

    /// <summary>The newest; null: the node does not work, or has not answered for a while.</summary>
    public NodeSnapshot? Latest => host.Trouble is null && _said is { } said && time.GetElapsedTime(said.At) < FreshFor ? said.Snapshot : null;

    /// <summary>The same of the last second, and of a node that knows its cluster; else the node is asked first.</summary>
    public async ValueTask<NodeSnapshot?> RecentAsync(CancellationToken cancellation)
    {
        if (_said is not { Snapshot.Placement: not null } said || time.GetElapsedTime(said.At) >= RecentFor)
        {
            await RefreshAsync(cancellation);
        }

        return Latest;
    }

    /// <summary>Asks the node, unless a question is open. An answer that comes too late for this caller is there for the next.</summary>
    public async Task RefreshAsync(CancellationToken cancellation)
    {
        Task asking;
        lock (_gate)
        {
            asking = _asking = _asking.IsCompleted ? AskAsync() : _asking;
        }

        try
        {
            await asking.WaitAsync(Patience, time, cancellation);
        }
        catch (Exception late) when (late is TimeoutException or OperationCanceledException)
        {
            // The question stays open.
        }
    }

    private async Task AskAsync()
    {
        try
        {
            _said = new Said(await host.LookAsync(node => node.Snapshot(), CancellationToken.None), time.GetTimestamp());
        }
        catch (Exception silent) when (silent is NodeBusyException or NodeStoppedException)
        {
            // What it said last holds until it is old.
        }
    }

    private sealed record Said(NodeSnapshot Snapshot, long At);
}

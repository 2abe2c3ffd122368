// Follows what one member does, as long as somebody watches.
using DynamoKv.Engine.Hosting;
using DynamoKv.Engine.Networking;
using DynamoKv.Web.Live.Members;

namespace DynamoKv.Web.Live.Tracing;

/// <summary>Takes what is heard of a member. Called from any thread.</summary>
internal interface ITraceReader
{
    /// <summary>The member is heard from now on; what it did before is not known here.</summary>
    void OnHeard(NodeId node);

    /// <summary>It did something.</summary>
    void OnSteps(NodeId node, TraceBatch batch);

    /// <summary>It is not heard any more.</summary>
    void OnLost(NodeId node, string reason);
}

/// <summary>Follows what one member does until it is disposed; a member that is lost is tried again.</summary>
internal sealed class TraceFollower : IDisposable
{
    private static readonly TimeSpan Rest = TimeSpan.FromSeconds(1);
    private readonly CancellationTokenSource _stop = new();
    private readonly IMemberClient _client;
    private readonly ITraceReader _reader;
    private readonly TimeProvider _time;

    public TraceFollower(IMemberClient client, ITraceReader reader, TimeProvider time)
    {
        (_client, _reader, _time) = (client, reader, time);
        _ = FollowAsync(_stop.Token);
    }

    public void Dispose() => _stop.Cancel(); // not disposed: the loop may still look at it

    private async Task FollowAsync(CancellationToken stop)
    {
        await Task.Yield();
        while (!stop.IsCancellationRequested)
        {
            try
            {
                await ReadAsync(stop);
                _reader.OnLost(_client.Node, "The node closed its event stream.");
                await Task.Delay(Rest, _time, stop);
            }
            catch (OperationCanceledException) when (stop.IsCancellationRequested)
            {
                return;
            }
            catch (Exception lost)
            {
                _reader.OnLost(_client.Node, ReasonOf(lost));
                await Task.Delay(Rest, _time, stop).ContinueWith(_ => { }, TaskScheduler.Default);
            }
        }
    }

    private async Task ReadAsync(CancellationToken stop)
    {
        var isHeard = false;
        await foreach (var batch in _client.FollowAsync(stop))
        {
            if (!isHeard)
            {
                isHeard = true;
                _reader.OnHeard(_client.Node);
            }

            _reader.OnSteps(_client.Node, batch);
        }
    }

    private static string ReasonOf(Exception lost) => lost switch
    {
        PeerSilentException or NodeBusyException or NodeStoppedException => lost.Message,
        OperationCanceledException => "The connection to the node was closed.",
        _ => "This server stopped reading the node's events because of an internal error: " + lost.Message,
    };
}

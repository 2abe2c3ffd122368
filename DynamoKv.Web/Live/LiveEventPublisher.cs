using DynamoKv.Engine.Hosting;
using DynamoKv.Web.Sessions.Queries;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Web.Live;

/// <summary>
/// Maintains a live cluster's event log and publishes new events to viewers. The caller must hold the session's lock to
/// append, publish or close.
/// </summary>
internal sealed class LiveEventPublisher
{
    private readonly INodeHost _host;
    private readonly TimeProvider _time;
    private readonly TimeSpan _reorderDelay;

    public LiveEventPublisher(Lock gate, INodeHost host, LiveOptions options, TimeProvider time)
    {
        (_host, _time, _reorderDelay) = (host, time, options.TickInterval * 2);
        Log = new ClusterEventLog(options.MaxLogEntries, options.MaxRowsShown, gate);
        Append(new WorldEvent.MemberFound(host.Id, options.Address));
        TickBroadcaster = new TickBroadcaster(Log, CreatePlayback(Log.Last), options.TickInterval, time);
    }

    public ClusterEventLog Log { get; }

    public TickBroadcaster TickBroadcaster { get; }

    /// <summary>Whether the session has ended. Responses that arrive afterward must be ignored.</summary>
    public bool IsClosed { get; private set; }

    /// <summary>The latest session update, with the current time and the host's current health.</summary>
    public SessionTick Current
    {
        get
        {
            var tick = TickBroadcaster.Current;
            return tick with { Playback = CreatePlayback(tick.Playback.LastEvent) };
        }
    }

    /// <summary>Lags behind real time so that members' events can be merged in order.</summary>
    private Instant LogTime => LiveTime.Now(_time) + -_reorderDelay;

    public void Append(WorldEvent.OfLive memberEvent) => Log.Add(LogTime, memberEvent.Node, 0, memberEvent);

    public void AppendClusterEvents(IEnumerable<WorldEvent> events)
    {
        foreach (var clusterEvent in events)
        {
            Log.Add(LogTime, null, 0, clusterEvent);
        }
    }

    /// <summary>Notifies viewers if the log has new events.</summary>
    public void Publish()
    {
        if (Log.Last != TickBroadcaster.Current.Playback.LastEvent)
        {
            TickBroadcaster.Publish(CreatePlayback(Log.Last));
        }
    }

    public void Close()
    {
        IsClosed = true;
        TickBroadcaster.Close();
    }

    private Playback CreatePlayback(long lastEvent) =>
        new(IsPaused: false, IsAdvancing: true, Speed: 1, LiveTime.Now(_time), lastEvent, _host.Trouble);
}

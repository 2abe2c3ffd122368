using DynamoKv.Web.UI.Views.Tracing;

namespace DynamoKv.Web.UI.Views.Ring.Animation;

/// <summary>Builds the message animation frames for one viewer. Frames are incremental during playback.</summary>
public sealed class MotionFrameBuilder
{
    /// <summary>The animation duration for a message that was dropped immediately and has no arrival time.</summary>
    private static readonly TimeSpan DroppedFlightTime = TimeSpan.FromMilliseconds(20);

    /// <summary>The minimum animation duration for a real message, which would otherwise be too fast to see.</summary>
    private static readonly TimeSpan MinFlightTime = TimeSpan.FromMilliseconds(250);

    private IRunPlaybackView? _viewer;
    private ViewerState? _lastSentState;
    private int _lastJumpCount;
    private int _lastNodeCount;
    private bool _hasNewLosses;
    private OperationId? _lastReportedUserOperation;

    public MessageFocus Focus
    {
        get;
        set
        {
            if (field != value)
            {
                field = value;
                Reset();
            }
        }
    } = new();

    /// <summary>The lost messages that a stopped picture marks with a cross.</summary>
    public ImmutableArray<MessageView> LostMessages
    {
        get;
        set
        {
            _hasNewLosses |= !field.SequenceEqual(value);
            field = value;
        }
    } = [];

    /// <summary>The nodes that the picture leaves out. Messages refer to the other nodes by their index.</summary>
    internal ImmutableArray<NodeId> OmittedNodes
    {
        get;
        set
        {
            if (!field.SequenceEqual(value))
            {
                field = value;
                Reset();
            }
        }
    } = [];

    /// <summary>Returns the simulated microseconds per real millisecond, or 0 if the picture is stopped.</summary>
    public static double GetPlaybackRate(ViewerState state) =>
        state.IsPlaying && (state.IsHeadMoving || !state.IsAtHead) ? state.Speed * 1000 : 0;

    /// <summary>Makes the next frame a full frame, for a renderer that has restarted.</summary>
    public void Reset() => _viewer = null;

    /// <summary>Returns the next frame, or null if nothing has changed.</summary>
    public MotionFrame? BuildFrame(IRunPlaybackView viewer)
    {
        var nodes = viewer.State.Snapshot.Nodes.Count;
        // Adding a node repositions all other nodes, so it requires a full frame.
        var hasJumped = viewer != _viewer || viewer.JumpCount != _lastJumpCount || nodes != _lastNodeCount;

        // A stopped picture is rebuilt from the snapshot, so it looks the same however the viewer got there.
        var needsFullFrame = hasJumped || (GetPlaybackRate(viewer.State) == 0
            && (_hasNewLosses || GetPlaybackRate(_lastSentState!) > 0
                || _lastSentState!.Cursor != viewer.State.Cursor));
        if (!needsFullFrame && viewer.State == _lastSentState)
        {
            return null;
        }

        // The renderer has only an estimated arrival for a message that waited for bandwidth.
        needsFullFrame |= viewer.PassedEvents.Any(
            entry => entry.What is WorldEvent.MessageDelayed { IsByBandwidth: true });
        _viewer = viewer;
        _lastJumpCount = viewer.JumpCount;
        _lastNodeCount = nodes;
        _lastSentState = viewer.State;
        _hasNewLosses = false;
        return (needsFullFrame ? BuildFullFrame(viewer) : BuildIncrementalFrame(viewer)) with
        {
            Own = Focus.HidesOtherKeys ? "" : GetUserOperationId(viewer, needsFullFrame),
            KeepsLosses = !hasJumped && !Focus.HidesOtherKeys,
        };
    }

    /// <summary>
    /// Returns the ID of the user's operation while its messages are in flight, or else an empty string. An operation
    /// that completed between frames is reported once.
    /// </summary>
    private string GetUserOperationId(IRunPlaybackView viewer, bool needsFullFrame)
    {
        var snapshot = viewer.State.Snapshot;
        if (viewer.OwnOperation is not { } own || snapshot.Operations.LastOrDefault(one => one.Id == own) is not { } operation)
        {
            return "";
        }

        var isNewOperation = !needsFullFrame && own != _lastReportedUserOperation;
        _lastReportedUserOperation = own;
        return isNewOperation || operation.State == OperationState.Running || snapshot.InFlight.Values.Any(message => message.Message.About == own) ? FormatOperationId(own) : "";
    }

    private MotionFrame BuildFullFrame(IRunPlaybackView viewer)
    {
        var indexes = GetNodeIndexes(viewer);
        var snapshot = viewer.State.Snapshot;
        var lost = LostMessages.Where(message => GetPlaybackRate(viewer.State) == 0 && message.SentAt <= snapshot.Now
            && !snapshot.InFlight.ContainsKey(message.Number))
            .Select(message => message with { ArrivesAt = null });
        var shown = snapshot.InFlight.Values.Where(message => Focus.Includes(message.Message, snapshot)).Concat(lost)
            .Where(message => indexes.ContainsKey(message.Sender) && indexes.ContainsKey(message.Receiver))
            .Take(MotionFrame.MaxMessages).ToArray();
        var rows = shown.Select(message => EncodeMessage(indexes, message, snapshot));
        return new MotionFrame(viewer.State.Now.Microseconds, GetPlaybackRate(viewer.State), true, [.. rows], [])
        {
            Signs = [.. shown.Select(message => RingMessageLabel.Create(message.Message).Text)],
            Requests = [.. shown.Select(message => FormatOperationId(message.Message.About))],
        };
    }

    private MotionFrame BuildIncrementalFrame(IRunPlaybackView viewer)
    {
        var indexes = GetNodeIndexes(viewer);
        var rows = new List<double[]>();
        var (labels, requests) = (new List<string>(), new List<string>());
        var lost = new List<long>();
        foreach (var entry in viewer.PassedEvents)
        {
            if (entry.What is WorldEvent.MessageSent sent && rows.Count < MotionFrame.MaxMessages
                && indexes.ContainsKey(sent.Sender) && indexes.ContainsKey(sent.Receiver)
                && Focus.Includes(sent.Message, viewer.State.Snapshot))
            {
                var message = new MessageView(
                    sent.Number, sent.Sender, sent.Receiver, sent.Message, entry.At, sent.ArrivesAt);
                rows.Add(EncodeMessage(indexes, message, viewer.State.Snapshot));
                labels.Add(RingMessageLabel.Create(sent.Message).Text);
                requests.Add(FormatOperationId(sent.Message.About));
            }
            else if (entry.What is WorldEvent.MessageSeen seen && rows.Count < MotionFrame.MaxMessages
                && indexes.ContainsKey(seen.Node) && indexes.ContainsKey(seen.Receiver))
            {
                rows.Add(EncodeMessage(indexes, seen, entry.At, viewer.State));
                labels.Add(RingMessageLabel.Create(seen.What).Text);
                requests.Add(FormatOperationId(seen.Operation));
            }
            else if (entry.What is WorldEvent.MessageDropped dropped)
            {
                lost.Add(dropped.Number);
            }
        }

        return new MotionFrame(viewer.State.Now.Microseconds, GetPlaybackRate(viewer.State), false, rows, lost)
        {
            Signs = labels,
            Requests = requests,
            IsMended = viewer.PassedEvents.Any(entry => entry.What is WorldEvent.NodeRestarted or WorldEvent.NodeResumed or WorldEvent.FaultHealed),
        };
    }

    private static string FormatOperationId(OperationId? operation) => operation?.ToString() ?? "";

    private double[] EncodeMessage(Dictionary<NodeId, int> indexes, MessageView sent, ClusterSnapshot snapshot)
    {
        var end = sent.ArrivesAt ?? sent.SentAt + DroppedFlightTime;
        return
        [
            sent.Number, indexes[sent.Sender], indexes[sent.Receiver], (int)MessageStyles.GetStyle(sent.Message),
            sent.SentAt.Microseconds, end.Microseconds, sent.ArrivesAt is null ? 1 : 0,
            EncodeLabel(RingMessageLabel.Create(sent.Message).CarriesValue, Focus.IsAboutKey(sent.Message, snapshot)),
        ];
    }

    /// <summary>Every value is yellow until a key is selected.</summary>
    private int EncodeLabel(bool carriesValue, bool isAboutKey) =>
        !isAboutKey && Focus.Key is not null ? 2 : carriesValue ? 1 : 0;

    /// <summary>Animates a real message from the current time, because members report messages after arrival.</summary>
    private double[] EncodeMessage(
        Dictionary<NodeId, int> indexes, WorldEvent.MessageSeen seen, Instant arrivedAt, ViewerState state)
    {
        var delay = state.IsAtHead ? state.Now - arrivedAt : TimeSpan.Zero;
        var start = seen.LeftAt + delay;
        var earliestEnd = start + (MinFlightTime * state.Speed);
        var end = arrivedAt + delay > earliestEnd ? arrivedAt + delay : earliestEnd;
        return
        [
            seen.Number, indexes[seen.Node], indexes[seen.Receiver], (int)MessageStyles.GetStyle(seen.What), start.Microseconds, end.Microseconds, 0,
            EncodeLabel(
                RingMessageLabel.Create(seen.What).CarriesValue, Focus.IsAboutKey(seen.Operation, state.Snapshot)),
        ];
    }

    private Dictionary<NodeId, int> GetNodeIndexes(IRunPlaybackView viewer) =>
        viewer.State.Snapshot.Nodes.Keys.Except(OmittedNodes).Index().ToDictionary(node => node.Item, node => node.Index);
}

namespace DynamoKv.Web.UI.Views.Tracing;

/// <summary>Follows the hint of one write, from the fallback node that stored it to the replica.</summary>
internal sealed class TracedHint(Key key, NodeId holder, NodeId target, Instant keptAt)
{
    public NodeId Holder { get; } = holder;

    public NodeId Target { get; } = target;

    public Instant KeptAt { get; } = keptAt;

    /// <summary>The latest attempt to deliver the hint. A real cluster does not log this message.</summary>
    public FlowMessage? Attempt { get; private set; }

    /// <summary>The first event that shows that the replica has the write, or null if there is none yet.</summary>
    public LogEntry? Delivery { get; private set; }

    /// <summary>The event at which the fallback node removed or lost the hint.</summary>
    public LogEntry? Removal { get; private set; }

    public bool IsPending => Delivery is null && Removal is null;

    /// <summary>True if the fallback node lost its disk before it delivered the hint.</summary>
    public bool IsLost => Delivery is null && Removal?.What is WorldEvent.NodeCrashed;

    /// <summary>Returns true if the event concerns the hint.</summary>
    public bool Apply(LogEntry entry)
    {
        switch (entry.What)
        {
            case WorldEvent.MessageSent { Message: Message.HintDelivery hint } sent
                when IsPending && (sent.Sender, sent.Receiver, hint.Key) == (Holder, Target, key):
                Attempt = RequestFlowBuilder.CreateMessage(sent, entry);
                return true;
            case TraceEvent.VersionsStored { Reason: StoreReason.HandedOff } stored
                when entry.Node == Target && stored.Key == key && Attempt?.State == FlowMessageState.Delivered:
                Delivery ??= entry;
                return true;
            case TraceEvent.HintDelivered delivered when IsAbout(entry, delivered.Target, delivered.Key):
                (Delivery, Removal) = (Delivery ?? entry, entry);
                return true;
            case TraceEvent.HintDropped dropped when IsAbout(entry, dropped.Target, dropped.Key):
            case TraceEvent.HintRedirected redirected when IsAbout(entry, redirected.Target, redirected.Key):
            case WorldEvent.NodeCrashed { Loss: CrashLoss.Disk } crashed when crashed.Node == Holder:
                Removal = entry;
                return true;
            default:
                var before = Attempt;
                Attempt = before is null ? null : RequestFlowBuilder.UpdateMessage(before, entry);
                return !ReferenceEquals(before, Attempt);
        }
    }

    private bool IsAbout(LogEntry entry, NodeId replica, Key hinted) =>
        entry.Node == Holder && replica == Target && hinted == key;
}

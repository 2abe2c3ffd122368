using DynamoKv.Engine.Node.Background;

namespace DynamoKv.Engine.Node.Handoff;

/// <summary>Tracks the unacknowledged hints for each target, and decides when they count as lost.</summary>
/// <remarks>A lost hint leaves its target's window but stays on the disk, so it is sent again.</remarks>
internal sealed class InFlightHints(NodeScope scope, IHintPolicy policy)
{
    private static readonly TimeSpan MaxTransitTime = TimeSpan.FromSeconds(1);

    private readonly SortedDictionary<NodeId, HandoffWindow> _windowsByTarget = [];

    // The latest timer of each target that has recovered, but has not responded to a hint yet. Never enumerated.
    private readonly Dictionary<NodeId, NodeTimer.HintsUnanswered> _silentTargets = [];

    public HandoffWindow? FindWindow(NodeId target) => _windowsByTarget.GetValueOrDefault(target);

    public HandoffWindow GetOrAddWindow(NodeId target)
    {
        if (!_windowsByTarget.TryGetValue(target, out var window))
        {
            window = new HandoffWindow(policy);
            _windowsByTarget.Add(target, window);
        }

        return window;
    }

    // If the host does not report the target's queue, every unacknowledged hint counts as lost.
    public void ForgetLost(NodeId target, bool allowsTransit = false)
    {
        if (scope.QueuedRows is null)
        {
            _windowsByTarget.Remove(target);
            return;
        }

        if (!_windowsByTarget.TryGetValue(target, out var window))
        {
            return;
        }

        // A hint that is missing from the queue may be in transit, or its acknowledgement may be. The node checks again
        // at the next interval, or sooner if the interval is long.
        var interval = scope.Options.Handoff!.DeliverEvery;
        var transitTime = interval < MaxTransitTime ? interval : MaxTransitTime;
        var grace = allowsTransit ? transitTime : TimeSpan.Zero;
        var isWaiting = window.RemoveLost((key, digest) => IsQueued(target, key, digest), scope.Now, grace);
        var needsEarlyCheck = isWaiting && grace < interval;
        if (needsEarlyCheck && !window.IsRetryScheduled)
        {
            scope.Outbox.Schedule(grace, new NodeTimer.HintsMayFlow(target));
        }
    }

    /// <summary>Sets a timer for the hints that were just sent, unless the next interval comes as soon.</summary>
    public void AwaitResponse(NodeId target, TimeSpan? timeout)
    {
        if (timeout is { } wait && wait < scope.Options.Handoff?.DeliverEvery && FindWindow(target) is { Count: > 0 })
        {
            _silentTargets[target] = new NodeTimer.HintsUnanswered(target, scope.Now, wait);
            scope.Outbox.Schedule(wait, _silentTargets[target]);
        }
    }

    public void RecordResponse(NodeId target) => _silentTargets.Remove(target);

    public bool IsStillUnanswered(NodeTimer.HintsUnanswered timer) =>
        _silentTargets.GetValueOrDefault(timer.Target) == timer;

    /// <summary>Returns false if a refill must wait for more acknowledgements, or for the end of a rest.</summary>
    public bool TryBeginRefill(NodeId target)
    {
        if (FindWindow(target) is not { } window)
        {
            return true;
        }

        var rest = scope.Pacer.GetRest(RecoveryPacer.MaxRest);
        if (window is { NeedsRefill: true, IsResting: false } && rest > TimeSpan.Zero)
        {
            window.IsResting = true;
            scope.Outbox.Schedule(rest, new NodeTimer.HintsMayFlow(target));
        }

        return window is { NeedsRefill: true, IsResting: false };
    }

    public void ResumeWindow(NodeId target)
    {
        var window = FindWindow(target);
        window?.IsRetryScheduled = false;
        window?.IsResting = false;
        if (scope.QueuedRows is not null)
        {
            window?.RemoveLost((key, digest) => IsQueued(target, key, digest), scope.Now, MaxTransitTime);
        }
    }

    public bool IsQueued(NodeId target, Key key, ulong digest) =>
        scope.QueuedRows?.HasHint(scope.Self, target, key, digest) == true;
}

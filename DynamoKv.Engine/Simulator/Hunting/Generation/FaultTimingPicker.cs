using DynamoKv.Engine.Simulation.Planning;
using DynamoKv.Engine.Simulation.Swarm;

namespace DynamoKv.Engine.Hunting.Generation;

/// <summary>Picks when the faults of one schedule start, and how long they last.</summary>
/// <remarks>Times are whole milliseconds, which keeps scenarios readable. Triggers hit the narrower windows.</remarks>
internal sealed class FaultTimingPicker
{
    // About six days. Sums of a few such times still fit in an int.
    private const int MaxMilliseconds = int.MaxValue / 4;
    private const int ShortMilliseconds = 50;
    private const int MaxFlushMilliseconds = 500;

    private static readonly string[] KeyEvents = ["operation.coordinating", "versions.stored"];

    private static readonly string[] RequestEvents =
        [.. KeyEvents, "request.entered", "operation.counted", "operation.settled", "batch.committed"];

    // Most of these events occur only while the cluster reacts to an earlier fault.
    private static readonly string[] RecoveryEvents =
    [
        "fallback.asked", "hint.stored", "hint.delivered", "repair.sent", "exchange.differs", "peer.suspected",
        "transfer.started",
    ];

    private readonly SwarmRandom _random;
    private readonly Key? _key;
    private readonly int _until;
    private readonly int[] _operations;
    private readonly double _triggerShare;
    private readonly double _correlatedShare;
    private readonly double _longShare;
    private (int Start, int End)? _previous;

    public FaultTimingPicker(FaultTargets targets, Key? key, SwarmRandom random)
    {
        (_random, _key) = (random, key);
        _until = (int)Math.Min(Math.Ceiling(targets.Until.TotalMilliseconds), MaxMilliseconds);
        _operations =
        [
            .. targets.OperationTimes.Where(time => time >= TimeSpan.Zero && time.TotalMilliseconds < _until)
                .Select(time => (int)time.TotalMilliseconds).Order(),
        ];
        _triggerShare = random.Pick([0, 0, 0.3, 0.7]);
        _correlatedShare = random.Pick([0, 0.3, 0.8]);
        _longShare = random.Pick([0.1, 0.5, 0.9]);
    }

    /// <param name="followsFault">True if the schedule already has a fault that the cluster will react to.</param>
    public (FaultStart Start, TimeSpan Duration) Pick(bool followsFault)
    {
        if (_random.NextBool(_triggerShare))
        {
            return (PickTrigger(followsFault), TimeSpan.FromMilliseconds(PickDuration()));
        }

        var window = _previous is { } previous && _random.NextBool(_correlatedShare)
            ? PickRelatedWindow(previous.Start, previous.End)
            : PickWindow();
        _previous = window;
        return ToTiming(window.Start, window.End);
    }

    /// <summary>Returns evenly spaced windows that do not overlap, for a node or link that flaps.</summary>
    public IEnumerable<(FaultStart Start, TimeSpan Duration)> PickSeries()
    {
        // A period that matches the pace of the workload puts one fault between each pair of operations.
        var index = _operations.Length > 1 && _random.NextBool(0.7) ? _random.NextBelow(_operations.Length - 1) : -1;
        var period = Math.Max(
            2, index < 0 ? _random.NextLogUniform(10, _until / 2) : _operations[index + 1] - _operations[index]);
        var duration = _random.NextLogUniform(1, period - 1);
        var first = _random.NextBool(0.7) ? _operations.FirstOrDefault() : PickOperation();
        for (var start = Math.Min(first + _random.NextBelow(period), _until - 1); start < _until; start += period)
        {
            yield return ToTiming(start, start + duration);
        }
    }

    /// <summary>Returns a window that starts while the effects of an operation may not be durable yet.</summary>
    public (FaultStart Start, TimeSpan Duration) PickAfterOperation()
    {
        var start = Math.Min(PickOperation() + _random.NextLogUniform(1, MaxFlushMilliseconds) - 1, _until - 1);
        return ToTiming(start, start + PickDuration());
    }

    private (int Start, int End) PickWindow()
    {
        var operation = PickOperation();
        var start = _random.NextBelow(6) switch
        {
            0 => _random.NextBelow(_operations.FirstOrDefault() + 1),
            1 => _random.NextBelow(_until),
            2 or 3 => operation + PickShortOffset(),
            _ => operation - _random.NextLogUniform(1, operation),
        };

        // Ending next to an operation lets that operation see the cluster before it has recovered.
        var later = PickOperation();
        return (start, later > start && _random.NextBool(0.3)
            ? later + PickShortOffset()
            : Math.Max(start, _random.NextBool(0.5) ? operation : 0) + PickDuration());
    }

    // Real faults are often simultaneous, or follow each other before the cluster has recovered.
    private (int Start, int End) PickRelatedWindow(int start, int end)
    {
        if (_random.NextBool(0.5))
        {
            return (start, end);
        }

        var next = (_random.NextBool(0.5) ? start : end) + PickShortOffset();
        return (Math.Min(next, _until - 1), Math.Min(next + PickDuration(), _until));
    }

    private FaultStart.On PickTrigger(bool followsFault)
    {
        var isRecovery = followsFault && _random.NextBool(0.4);
        var kind = _random.Pick(isRecovery ? RecoveryEvents : RequestEvents);
        var key = KeyEvents.Contains(kind) && _random.NextBool(0.5) ? _key : null;
        var nth = _random.NextLogUniform(1, isRecovery ? 3 : Math.Max(3, _operations.Length * (key is null ? 2 : 1)));
        var delay = _random.NextBool(0.6) ? 0 : _random.NextLogUniform(1, ShortMilliseconds);
        return new FaultStart.On(new EventFilter(kind, Key: key, Nth: nth), TimeSpan.FromMilliseconds(delay));
    }

    private int PickOperation() => _operations.Length == 0 ? _random.NextBelow(_until) : _random.Pick(_operations);

    private int PickShortOffset() =>
        (_random.NextLogUniform(1, ShortMilliseconds) - 1) * (_random.NextBool(0.5) ? 1 : -1);

    private int PickDuration() => _random.NextBool(_longShare)
        ? _random.NextInRange(Math.Max(1, _until / 10), _until)
        : _random.NextLogUniform(1, _until);

    private (FaultStart Start, TimeSpan Duration) ToTiming(int start, int end)
    {
        start = Math.Clamp(start, 0, _until - 1);
        return (
            new FaultStart.At(Instant.After(TimeSpan.FromMilliseconds(start))),
            TimeSpan.FromMilliseconds(Math.Clamp(end, start + 1, _until) - start));
    }
}

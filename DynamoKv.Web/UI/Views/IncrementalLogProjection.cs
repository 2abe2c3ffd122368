namespace DynamoKv.Web.UI.Views;

/// <summary>
/// Incrementally computes a projection of the event log up to a cursor. Moving forward applies only the new events; a
/// jump resumes from the nearest earlier checkpoint. The result depends only on the log and the cursor. Not
/// thread-safe; one circuit owns each instance.
/// </summary>
/// <param name="mutatesState">True if <paramref name="apply"/> mutates its input, which disables checkpoints.</param>
public sealed class IncrementalLogProjection<T>(Func<T> createInitialState, Func<T, IReadOnlyList<LogEntry>, T> apply, bool mutatesState = false)
{
    private const int BatchSize = 8_192;

    private readonly List<(long Through, T State)> _checkpoints = [];
    private IClusterLog? _session;
    private long _lastAppliedEvent;
    private T _state = createInitialState();

    public T GetStateAt(IClusterLog session, long cursor)
    {
        if (session != _session)
        {
            (_session, _lastAppliedEvent) = (session, -1);
            _checkpoints.Clear();
            RestoreNearestCheckpoint(session, cursor);
        }
        else if (cursor < _lastAppliedEvent || _lastAppliedEvent < session.FirstEvent - 1 || cursor - _lastAppliedEvent > BatchSize)
        {
            RestoreNearestCheckpoint(session, cursor);
        }

        while (_lastAppliedEvent < cursor)
        {
            var entries = session.ReadLog(_lastAppliedEvent + 1, (int)Math.Min(BatchSize, cursor - _lastAppliedEvent));
            if (entries.Count == 0)
            {
                break; // The events were evicted or have not arrived yet.
            }

            _state = apply(_state, entries);
            _lastAppliedEvent = entries[^1].Number;
            SaveCheckpointIfDue();
        }

        return _state;
    }

    internal IncrementalLogProjection<T> CreateEmptyCopy() => new(createInitialState, apply, mutatesState);

    private void SaveCheckpointIfDue()
    {
        if (!mutatesState && _lastAppliedEvent >= BatchSize + (_checkpoints.Count == 0 ? 0 : _checkpoints[^1].Through))
        {
            _checkpoints.Add((_lastAppliedEvent, _state));
        }
    }

    private void RestoreNearestCheckpoint(IClusterLog session, long cursor)
    {
        var first = Math.Max(0, session.FirstEvent - 1);
        _checkpoints.RemoveAll(checkpoint => checkpoint.Through < first); // Some events after these checkpoints were evicted.
        var canUseCurrentState = _lastAppliedEvent >= first && _lastAppliedEvent <= cursor;
        var index = _checkpoints.FindLastIndex(checkpoint => checkpoint.Through <= cursor);
        if (index >= 0 && !(canUseCurrentState && _lastAppliedEvent >= _checkpoints[index].Through))
        {
            (_lastAppliedEvent, _state) = _checkpoints[index];
        }
        else if (!canUseCurrentState)
        {
            (_lastAppliedEvent, _state) = (first, createInitialState());
        }
    }
}

using DynamoKv.Engine.Archive.Experiments;

namespace DynamoKv.Web.Sessions.Experiments;

/// <summary>Tracks the progress and cancellation of an experiment while it runs. Thread-safe.</summary>
internal sealed class RunningExperiment : IDisposable
{
    private static readonly TimeSpan NotificationInterval = TimeSpan.FromMilliseconds(250);

    private readonly StoredExperiment _stored;
    private readonly CancellationTokenSource _cancellation;
    private readonly long _startTimestamp;
    private long _lastNotificationTimestamp;
    private int _completedParts;

    public RunningExperiment(StoredExperiment stored, TimeProvider time, CancellationToken cancellation)
    {
        (_stored, _startTimestamp) = (stored, time.GetTimestamp());
        _cancellation = CancellationTokenSource.CreateLinkedTokenSource(cancellation);
        Cancellation = _cancellation.Token;
    }

    public long Id => _stored.Id;

    public CancellationToken Cancellation { get; }

    public ExperimentRunProgress GetProgress(TimeProvider time)
    {
        var done = Volatile.Read(ref _completedParts);
        return new ExperimentRunProgress(_stored.Done + done, _stored.Parts, done, time.GetElapsedTime(_startTimestamp));
    }

    /// <summary>Counts a completed run. Returns true if a progress notification is due.</summary>
    public bool RecordPartCompleted(TimeProvider time)
    {
        Interlocked.Increment(ref _completedParts);
        var lastNotification = Volatile.Read(ref _lastNotificationTimestamp);
        return (lastNotification == 0 || time.GetElapsedTime(lastNotification) >= NotificationInterval)
            && Interlocked.CompareExchange(
                ref _lastNotificationTimestamp, time.GetTimestamp(), lastNotification) == lastNotification;
    }

    /// <summary>Cancels the experiment. Does nothing if the experiment has already ended.</summary>
    public void Cancel()
    {
        try
        {
            _cancellation.Cancel();
        }
        catch (ObjectDisposedException)
        {
            // Another thread has already ended the experiment.
        }
    }

    public void Dispose() => _cancellation.Dispose();
}

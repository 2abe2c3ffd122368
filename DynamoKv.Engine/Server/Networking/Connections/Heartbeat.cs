namespace DynamoKv.Engine.Networking.Connections;

/// <summary>
/// Gives signs of life, and notices when the other end gives none. It counts its own beats and not time: a process
/// that has stood still does not take its own sleep for the other's silence.
/// </summary>
internal sealed class Heartbeat : IDisposable
{
    private const int BeatsOfPatience = 2;
    private const int MostSilentBeats = 2 * BeatsOfPatience;
    private const int NotListening = int.MinValue;

    private readonly ITimer _timer;
    private int _silentBeats = NotListening;

    /// <summary>Begins to beat.</summary>
    /// <param name="patience">After twice as long a silence the other end is taken for gone.</param>
    /// <param name="time">The clock.</param>
    /// <param name="beat">Gives a sign of life; must not block.</param>
    /// <param name="giveUp">Hears that the other end is gone.</param>
    public Heartbeat(TimeSpan patience, TimeProvider time, Action beat, Action giveUp)
    {
        var every = patience / BeatsOfPatience;
        _timer = time.CreateTimer(
            _ => (Interlocked.Increment(ref _silentBeats) > MostSilentBeats ? giveUp : beat)(), null, every, every);
    }

    /// <summary>Somebody waits for bytes from now on.</summary>
    public void Listen() => Volatile.Write(ref _silentBeats, 0);

    /// <summary>Some have come: how long nobody asks for more is no silence of the other end.</summary>
    public void Heard() => Volatile.Write(ref _silentBeats, NotListening);

    /// <inheritdoc/>
    public void Dispose() => _timer.Dispose();
}

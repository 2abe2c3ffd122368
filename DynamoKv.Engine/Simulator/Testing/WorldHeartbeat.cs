namespace DynamoKv.Engine.Testing;

/// <summary>Lets a watchdog on another thread see whether the code under test blocks the scheduler.</summary>
/// <remarks>
/// <see cref="Beats"/> advances with every callback and every event, so it stands still only while one piece of
/// synchronous code runs. A watchdog should count its own polls rather than read a clock, because a stalled machine
/// stalls the polls too, and should not count while a debugger is attached.
/// </remarks>
internal sealed class WorldHeartbeat
{
    private long _beats;

    public long Beats => Volatile.Read(ref _beats);

    /// <summary>Records progress. Only the thread of the run may call this.</summary>
    public void Beat() => Volatile.Write(ref _beats, _beats + 1);
}

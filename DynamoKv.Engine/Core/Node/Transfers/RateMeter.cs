namespace DynamoKv.Engine.Node.Transfers;

/// <summary>Measures keys and bytes per second, averaged over the last few seconds.</summary>
internal sealed class RateMeter
{
    private const int WindowSeconds = 5;

    private readonly (long Second, long Keys, long Bytes)[] _slots = new (long, long, long)[WindowSeconds];
    private long _firstSecond = -1;

    public void Record(Instant now, long keys, long bytes)
    {
        var second = ToWholeSeconds(now);
        _firstSecond = _firstSecond < 0 ? second : _firstSecond;
        ref var slot = ref _slots[second % WindowSeconds];
        slot = slot.Second == second ? (second, slot.Keys + keys, slot.Bytes + bytes) : (second, keys, bytes);
    }

    public (double Keys, double Bytes) GetRates(Instant now)
    {
        var (keys, bytes) = (0.0, 0.0);
        foreach (var slot in _slots)
        {
            if (slot.Second > ToWholeSeconds(now) - WindowSeconds)
            {
                (keys, bytes) = (keys + slot.Keys, bytes + slot.Bytes);
            }
        }

        var secondsSinceFirst = _firstSecond < 0 ? 0 : ToWholeSeconds(now) - _firstSecond;
        var elapsedSeconds = Math.Clamp(secondsSinceFirst + 1, 1, WindowSeconds);
        return (keys / elapsedSeconds, bytes / elapsedSeconds);
    }

    private static long ToWholeSeconds(Instant now) => now.Microseconds / 1_000_000;
}

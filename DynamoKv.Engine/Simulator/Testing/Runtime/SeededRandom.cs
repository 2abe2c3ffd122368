namespace DynamoKv.Engine.Testing.Runtime;

/// <summary>A <see cref="Random"/> that draws only from one of the run's deterministic streams.</summary>
internal sealed class SeededRandom(DeterministicRandom source, WorldScheduler scheduler) : Random
{
    public override int Next() => Next(int.MaxValue);

    public override int Next(int maxValue) => (int)NextInt64(maxValue);

    public override int Next(int minValue, int maxValue) => (int)NextInt64(minValue, maxValue);

    public override long NextInt64() => NextInt64(long.MaxValue);

    public override long NextInt64(long maxValue)
    {
        ArgumentOutOfRangeException.ThrowIfNegative(maxValue);
        return NextInt64(0, maxValue);
    }

    public override long NextInt64(long minValue, long maxValue)
    {
        ArgumentOutOfRangeException.ThrowIfGreaterThan(minValue, maxValue);
        var range = (ulong)(maxValue - minValue);
        while (true)
        {
            // Rejecting the smallest remainders removes the bias (Lemire, 2019).
            var offset = Math.BigMul(Draw(), range, out var remainder);
            if (remainder >= range || remainder >= (0 - range) % range)
            {
                return minValue + (long)offset;
            }
        }
    }

    public override double NextDouble() => Math.ScaleB(Draw() >> 11, -53);

    public override float NextSingle() => MathF.ScaleB(Draw() >> 40, -24);

    public override void NextBytes(byte[] buffer)
    {
        ArgumentNullException.ThrowIfNull(buffer);
        NextBytes(buffer.AsSpan());
    }

    public override void NextBytes(Span<byte> buffer)
    {
        foreach (ref var item in buffer)
        {
            item = (byte)Draw();
        }
    }

    protected override double Sample() => NextDouble();

    private ulong Draw()
    {
        scheduler.TryEnter();
        return source.NextUInt64();
    }
}

namespace DynamoKv.Engine.Node.Background;

/// <summary>The upper limits of a <see cref="RecoveryWindow"/> and its messages (docs/adr/0076).</summary>
/// <param name="Keys">The keys per message, unless the node's options state a number.</param>
/// <param name="Bytes">The size of the keys and values at which a message is full.</param>
/// <param name="Window">The maximum number of messages in flight.</param>
/// <param name="WindowBytes">The size of the messages in flight at which no further one is sent.</param>
internal readonly record struct CopyLimits(int Keys, long Bytes, int Window, long WindowBytes)
{
    /// <summary>The keys of a small message, which delays a client's request by about a millisecond.</summary>
    public const int SmallBatchKeys = 100;

    private const long SmallBatchBytes = 256 << 10;

    // From this share of the node's time for clients, only one message is in flight.
    private const double SingleMessageLoad = 0.25;

    /// <summary>One small message at a time.</summary>
    public static CopyLimits Plain { get; } = new(SmallBatchKeys, long.MaxValue, Window: 1, long.MaxValue);

    /// <summary>The limits of a real node without clients.</summary>
    public static CopyLimits Production { get; } = new(Keys: 1_000, Bytes: 4 << 20, Window: 8, WindowBytes: 8 << 20);

    /// <summary>Returns the limits of a node whose clients take the given share of its time.</summary>
    public CopyLimits UnderLoad(double load) => new(
        Math.Min(Keys, SmallBatchKeys),
        Math.Min(Bytes, SmallBatchBytes),
        Math.Max(1, (int)Math.Round(Window * (1 - (load / SingleMessageLoad)))),
        Math.Min(WindowBytes, 2 * SmallBatchBytes));
}

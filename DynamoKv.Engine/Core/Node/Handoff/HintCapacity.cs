namespace DynamoKv.Engine.Node.Handoff;

/// <summary>The limits of <see cref="SafeHintPolicy"/> on the hints for one target.</summary>
/// <remarks>
/// By default, only the space on disk is limited. That includes each hint's overhead, so it also bounds their number.
/// </remarks>
internal readonly struct HintCapacity(HandoffOptions options)
{
    private long MaxHints => options.ExplicitMaxHints ?? long.MaxValue;

    /// <param name="known">The stored hint that <paramref name="hint"/> would replace, if any.</param>
    public bool HasSpaceFor(HintTarget stored, Hint? known, Hint hint)
    {
        var addedBytes = hint.DiskBytes - (known?.DiskBytes ?? 0);
        var hasTooManyHints = known is null && stored.Count >= MaxHints;
        var hasTooManyBytes = addedBytes > 0 && stored.DiskBytes + addedBytes > options.MaxBytes;
        return !hasTooManyHints && !hasTooManyBytes;
    }

    /// <summary>Returns true if a new hint of the given size would be refused.</summary>
    public bool Refuses(HintTargetView stored, long bytes) =>
        stored.Count >= MaxHints || stored.DiskBytes + bytes > options.MaxBytes;

    public bool IsOverHalf(HintTarget stored) => stored.Count > MaxHints / 2 || stored.DiskBytes > options.MaxBytes / 2;
}

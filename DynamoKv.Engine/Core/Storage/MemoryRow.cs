namespace DynamoKv.Engine.Storage;

/// <summary>A row with its weight beside it, so that replacing it need not weigh it again.</summary>
/// <param name="Held">The versions, or their bytes.</param>
/// <param name="Weight">What it adds to the counts.</param>
/// <param name="OwnBytes">How much it fills of an array that is its own; 0: what is held is shared, and never changes.</param>
internal readonly record struct MemoryRow(object? Held, RowWeight Weight, int OwnBytes = 0)
{
    // A longer row costs more to copy for each reader than the collector takes to move it.
    private const int ShortBytes = 1024;

    /// <summary>False for the default, which stands for no row.</summary>
    public bool Exists => Held is not null;

    /// <summary>The versions.</summary>
    public SiblingSet Versions =>
        Held as SiblingSet ?? SiblingSet.OfKnown(OwnBytes > 0 ? ((byte[])Held!)[..OwnBytes] : (byte[])Held!);

    /// <summary>Their bytes, where it holds those.</summary>
    public ReadOnlySpan<byte> Bytes => Held is byte[] bytes ? bytes.AsSpan(0, OwnBytes > 0 ? OwnBytes : bytes.Length) : [];

    /// <summary>
    /// The row that follows this one, as bytes. A short one takes this one's array if it fills half of that or more: a new
    /// array for each write would be most of what a collection has to move (docs/adr/0036).
    /// </summary>
    public MemoryRow Overwrite(byte[] bytes, RowWeight weight, UndoLog undo)
    {
        if (bytes.Length > ShortBytes)
        {
            return new MemoryRow(bytes, weight);
        }

        if (OwnBytes > 0 && Held is byte[] room && bytes.Length <= room.Length && 2 * bytes.Length >= room.Length)
        {
            undo.Save(room.AsMemory(0, bytes.Length));
        }
        else
        {
            room = new byte[(bytes.Length + 7) & ~7]; // the heap rounds up anyway
        }

        bytes.CopyTo(room.AsSpan());
        return new MemoryRow(room, weight, bytes.Length);
    }
}

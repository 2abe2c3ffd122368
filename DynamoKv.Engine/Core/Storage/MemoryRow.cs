namespace DynamoKv.Engine.Storage;

/// <summary>An in-memory row with its cached size, so that replacing the row needs no recomputation.</summary>
/// <param name="Content">The sibling set or its encoded bytes.</param>
/// <param name="Weight">The row's contribution to the store statistics.</param>
/// <param name="OwnedLength">The used length of the row's own buffer, or 0 if the content is shared and immutable.</param>
internal readonly record struct MemoryRow(object? Content, RowWeight Weight, int OwnedLength = 0)
{
    // Above this size, copying the row on every read costs more than allocating a new array on every write.
    private const int MaxInPlaceBytes = 1024;

    public SiblingSet Versions =>
        Content as SiblingSet ?? SiblingSet.FromTrustedBytes(OwnedLength > 0 ? ((byte[])Content!)[..OwnedLength] : (byte[])Content!);

    /// <summary>
    /// Returns a row with the new bytes. A small row reuses the existing buffer if the bytes fill at least half of it,
    /// because allocating on every write would dominate garbage collection time.
    /// </summary>
    public MemoryRow Overwrite(byte[] bytes, RowWeight weight, UndoLog undo)
    {
        if (bytes.Length > MaxInPlaceBytes)
        {
            return new MemoryRow(bytes, weight);
        }

        if (OwnedLength > 0 && Content is byte[] buffer && bytes.Length <= buffer.Length && 2 * bytes.Length >= buffer.Length)
        {
            undo.Save(buffer.AsMemory(0, bytes.Length));
        }
        else
        {
            buffer = new byte[(bytes.Length + 7) & ~7]; // The allocator rounds up to 8 bytes anyway.
        }

        bytes.CopyTo(buffer.AsSpan());
        return new MemoryRow(buffer, weight, bytes.Length);
    }
}

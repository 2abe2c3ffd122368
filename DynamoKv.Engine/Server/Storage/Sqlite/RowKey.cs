namespace DynamoKv.Engine.Storage.Sqlite;

/// <summary>A key as a store has it; good as long as the bytes of whoever gave it.</summary>
/// <param name="utf8">Its text.</param>
/// <param name="hash">That of the <see cref="Key"/>.</param>
internal readonly struct RowKey(ReadOnlyMemory<byte> utf8, int hash) : IComparable<RowKey>
{
    /// <summary>Its text; none for the default, which stands before every key.</summary>
    public ReadOnlySpan<byte> Bytes => utf8.Span;

    public int Hash => hash;

    /// <summary>The order of the table.</summary>
    public int CompareTo(RowKey other) => Bytes.SequenceCompareTo(other.Bytes);

    public Key ToKey() => Key.Known(Encoding.UTF8.GetString(Bytes));
}

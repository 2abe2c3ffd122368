using System.IO.Hashing;

namespace DynamoKv.Engine.Node.Reaping;

/// <summary>The place of a delete in an order, oldest first, that is the same on every member.</summary>
/// <param name="KeyHash">Orders deletes that have the same time, so that a cutoff can fall between them.</param>
internal readonly record struct DeleteRank(Instant DeletedAt, ulong KeyHash)
{
    public static DeleteRank Create(Key key, Instant deletedAt) =>
        new(deletedAt, XxHash3.HashToUInt64(Encoding.UTF8.GetBytes(key.Text)));

    /// <summary>Returns the rank that no delete at or before a time comes after.</summary>
    public static DeleteRank LastAt(Instant time) => new(time, ulong.MaxValue);

    public static int Compare(DeleteRank left, DeleteRank right) =>
        (left.DeletedAt, left.KeyHash).CompareTo((right.DeletedAt, right.KeyHash));

    public bool IsAfter(DeleteRank other) => Compare(this, other) > 0;
}

using System.Buffers.Binary;

namespace DynamoKv.Benchmarks.TornWal;

/// <summary>
/// Parses a SQLite write-ahead log, which is a header followed by one frame per page. A commit frame has a nonzero
/// database size (sqlite.org, "WAL-mode File Format").
/// </summary>
public sealed class WriteAheadLog(byte[] bytes)
{
    private const int HeaderBytes = 32;
    private const int FrameHeaderBytes = 24;

    private readonly int _frameBytes = FrameHeaderBytes + BinaryPrimitives.ReadInt32BigEndian(bytes.AsSpan(8));

    public byte[] Bytes => bytes;

    public int FrameCount => (bytes.Length - HeaderBytes) / _frameBytes;

    /// <summary>The number of committed transactions in the log.</summary>
    public int CommitCount => CountCommitsWithin(bytes.Length);

    /// <summary>Returns the offset at which a frame ends. Frame -1 represents the log header.</summary>
    public int GetFrameEndOffset(int frame) => HeaderBytes + ((frame + 1) * _frameBytes);

    /// <summary>Counts the transactions that are complete within the specified number of bytes.</summary>
    public int CountCommitsWithin(int length) =>
        Enumerable.Range(0, FrameCount).Count(frame => GetFrameEndOffset(frame) <= length && IsCommitFrame(frame));

    /// <summary>Counts the transactions that end before the frame containing the specified offset.</summary>
    public int CountCommitsBefore(int offset) =>
        offset < HeaderBytes ? 0 : CountCommitsWithin(offset - ((offset - HeaderBytes) % _frameBytes));

    /// <summary>Returns a copy of the log truncated to the specified length.</summary>
    public byte[] Truncate(int length) => bytes[..Math.Clamp(length, 0, bytes.Length)];

    private bool IsCommitFrame(int frame) =>
        BinaryPrimitives.ReadInt32BigEndian(bytes.AsSpan(GetFrameEndOffset(frame) - _frameBytes + 4)) != 0;
}

using System.Buffers.Binary;

namespace DynamoKv.Engine.Primitives;

/// <summary>Stores many short, growable byte sequences as linked chains of fixed-size chunks.</summary>
/// <remarks>
/// A chain is identified by its first chunk. Unlike resizing arrays, extending a chain copies nothing and creates no
/// garbage, and freed chunks are reused.
/// </remarks>
internal sealed class ByteChainPool
{
    public const int EmptyChain = 0;

    private const int ChunkBytes = 128;
    private const int LinkBytes = sizeof(int); // Each chunk starts with the number of the next chunk.
    private const int ChunkPayloadBytes = ChunkBytes - LinkBytes;
    private const int ChunksPerBlock = 32;

    private readonly List<byte[]> _blocks = [];
    private byte[] _readBuffer = [];
    private int _allocatedChunkCount; // Chunk numbers start at 1.
    private int _freeListHead = EmptyChain;

    /// <summary>Returns the first bytes of a chain as one span, which is valid until the next call.</summary>
    public ReadOnlySpan<byte> Read(int chain, int length)
    {
        if (length <= ChunkPayloadBytes)
        {
            return length == 0 ? [] : GetChunk(chain).Slice(LinkBytes, length);
        }

        if (_readBuffer.Length < length + ChunkPayloadBytes)
        {
            _readBuffer = new byte[2 * length];
        }

        for (var at = 0; at < length; at += ChunkPayloadBytes, chain = GetNextChunk(chain))
        {
            GetChunk(chain)[LinkBytes..].CopyTo(_readBuffer.AsSpan(at));
        }

        return _readBuffer.AsSpan(0, length);
    }

    /// <summary>Writes bytes at an offset, extending the chain as needed.</summary>
    public void Write(ref int chain, int offset, ReadOnlySpan<byte> bytes)
    {
        chain = chain == EmptyChain ? AllocateChunk() : chain;
        for (var chunk = chain; !bytes.IsEmpty; offset = Math.Max(0, offset - ChunkPayloadBytes))
        {
            if (offset < ChunkPayloadBytes)
            {
                var count = Math.Min(bytes.Length, ChunkPayloadBytes - offset);
                bytes[..count].CopyTo(GetChunk(chunk)[(LinkBytes + offset)..]);
                bytes = bytes[count..];
            }

            if (!bytes.IsEmpty && GetNextChunk(chunk) == EmptyChain)
            {
                SetNextChunk(chunk, AllocateChunk());
            }

            chunk = GetNextChunk(chunk);
        }
    }

    public void Truncate(ref int chain, int length)
    {
        var (last, rest) = (EmptyChain, chain);
        for (var kept = 0; kept < length; kept += ChunkPayloadBytes)
        {
            (last, rest) = (rest, GetNextChunk(rest));
        }

        if (last == EmptyChain)
        {
            chain = EmptyChain;
        }
        else
        {
            SetNextChunk(last, EmptyChain);
        }

        while (rest != EmptyChain)
        {
            var next = GetNextChunk(rest);
            SetNextChunk(rest, _freeListHead);
            (_freeListHead, rest) = (rest, next);
        }
    }

    private Span<byte> GetChunk(int number) =>
        _blocks[(number - 1) / ChunksPerBlock].AsSpan((number - 1) % ChunksPerBlock * ChunkBytes, ChunkBytes);

    private int GetNextChunk(int chunk) => BinaryPrimitives.ReadInt32LittleEndian(GetChunk(chunk));

    private void SetNextChunk(int chunk, int next) => BinaryPrimitives.WriteInt32LittleEndian(GetChunk(chunk), next);

    private int AllocateChunk()
    {
        if (_freeListHead is var chunk and not EmptyChain)
        {
            _freeListHead = GetNextChunk(chunk);
            SetNextChunk(chunk, EmptyChain);
            return chunk;
        }

        if (_allocatedChunkCount % ChunksPerBlock == 0)
        {
            _blocks.Add(new byte[ChunksPerBlock * ChunkBytes]);
        }

        return ++_allocatedChunkCount;
    }
}

using System.Buffers.Binary;

namespace DynamoKv.Engine.Primitives;

/// <summary>
/// Many short rows of bytes that grow, each a chain of chunks of one size, named by its first. Nothing is moved when a
/// chain grows, and a chunk that one gives back serves the next: arrays that grow would leave twice their size behind.
/// </summary>
internal sealed class ByteChains
{
    /// <summary>The chain without bytes.</summary>
    public const int Empty = 0;

    private const int ChunkBytes = 128;
    private const int LinkBytes = sizeof(int); // the next chunk stands in front
    private const int Room = ChunkBytes - LinkBytes;
    private const int ChunksABlock = 32;

    private readonly List<byte[]> _blocks = [];
    private byte[] _joined = [];
    private int _made; // chunks count from 1
    private int _free = Empty;

    /// <summary>The first bytes of a chain in one piece; good until the next call.</summary>
    public ReadOnlySpan<byte> Read(int chain, int length)
    {
        if (length <= Room)
        {
            return length == 0 ? [] : Chunk(chain).Slice(LinkBytes, length);
        }

        if (_joined.Length < length + Room)
        {
            _joined = new byte[2 * length];
        }

        for (var at = 0; at < length; at += Room, chain = Next(chain))
        {
            Chunk(chain)[LinkBytes..].CopyTo(_joined.AsSpan(at));
        }

        return _joined.AsSpan(0, length);
    }

    /// <summary>Writes bytes from an offset on; the chain grows as far as they need.</summary>
    public void Write(ref int chain, int offset, ReadOnlySpan<byte> bytes)
    {
        chain = chain == Empty ? Take() : chain;
        for (var chunk = chain; !bytes.IsEmpty; offset = Math.Max(0, offset - Room))
        {
            if (offset < Room)
            {
                var count = Math.Min(bytes.Length, Room - offset);
                bytes[..count].CopyTo(Chunk(chunk)[(LinkBytes + offset)..]);
                bytes = bytes[count..];
            }

            if (!bytes.IsEmpty && Next(chunk) == Empty)
            {
                Link(chunk, Take());
            }

            chunk = Next(chunk);
        }
    }

    /// <summary>Gives back the chunks that the first bytes of a chain do not need.</summary>
    public void Cut(ref int chain, int length)
    {
        var (last, rest) = (Empty, chain);
        for (var kept = 0; kept < length; kept += Room)
        {
            (last, rest) = (rest, Next(rest));
        }

        if (last == Empty)
        {
            chain = Empty;
        }
        else
        {
            Link(last, Empty);
        }

        while (rest != Empty)
        {
            var next = Next(rest);
            Link(rest, _free);
            (_free, rest) = (rest, next);
        }
    }

    /// <summary>Brings the beginning of a chain into the processor's cache.</summary>
    public void Prefetch(int chain) => CacheLine.FetchStart(chain == Empty ? [] : Chunk(chain));

    private Span<byte> Chunk(int number) =>
        _blocks[(number - 1) / ChunksABlock].AsSpan((number - 1) % ChunksABlock * ChunkBytes, ChunkBytes);

    private int Next(int chunk) => BinaryPrimitives.ReadInt32LittleEndian(Chunk(chunk));

    private void Link(int chunk, int next) => BinaryPrimitives.WriteInt32LittleEndian(Chunk(chunk), next);

    private int Take()
    {
        if (_free is var chunk and not Empty)
        {
            _free = Next(chunk);
            Link(chunk, Empty);
            return chunk;
        }

        if (_made % ChunksABlock == 0)
        {
            _blocks.Add(new byte[ChunksABlock * ChunkBytes]);
        }

        return ++_made;
    }
}

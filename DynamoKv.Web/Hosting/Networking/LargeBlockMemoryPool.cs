using System.Buffers;
using Microsoft.AspNetCore.Connections;

namespace DynamoKv.Web.Hosting.Networking;

/// <summary>
/// A memory pool that gives Kestrel 32 KiB buffers. With Kestrel's default of 4 KiB, reading one frame or batch takes
/// about a dozen system calls.
/// </summary>
internal sealed class LargeBlockMemoryPool : MemoryPool<byte>, IMemoryPoolFactory<byte>
{
    private const int BlockBytes = 32 * 1024;

    // When many connections become ready at once, each needs a block. The shared pool keeps only 32 per core, and
    // collecting the others would take more CPU time than the requests.
    private const int MaxIdleBlocks = 1_024;

    private readonly ArrayPool<byte> _blocks = ArrayPool<byte>.Create(BlockBytes, MaxIdleBlocks);

    /// <inheritdoc/>
    public override int MaxBufferSize => Shared.MaxBufferSize;

    /// <inheritdoc/>
    public MemoryPool<byte> Create(MemoryPoolOptions? options = null) => this;

    /// <inheritdoc/>
    public override IMemoryOwner<byte> Rent(int minBufferSize = -1) =>
        minBufferSize > BlockBytes ? Shared.Rent(minBufferSize) : new Block(_blocks);

    /// <inheritdoc/>
    protected override void Dispose(bool disposing)
    {
        // The blocks are managed arrays, so there is nothing to release.
    }

    private sealed class Block(ArrayPool<byte> pool) : IMemoryOwner<byte>
    {
        private byte[]? _array = pool.Rent(BlockBytes);

        public Memory<byte> Memory => _array ?? throw new ObjectDisposedException(nameof(Block));

        public void Dispose()
        {
            if (Interlocked.Exchange(ref _array, null) is { } array)
            {
                pool.Return(array);
            }
        }
    }
}

namespace DynamoKv.Web.Live.Overload;

/// <summary>
/// Estimates the work that a request causes, in units of one small request. The size of a get is unknown until it ends,
/// so it is predicted from the key's last known size, or else from the node's recent reads. Thread-safe.
/// </summary>
/// <remarks>The first wave of unexpectedly large gets can therefore exceed the limit.</remarks>
internal sealed class WorkWeights
{
    /// <summary>The size from which a value counts as large.</summary>
    public const int LargeValueBytes = 16 << 10;

    private const int BytesPerUnit = 4 << 10;
    private const int RememberedKeys = 16_384; // Must be a power of two.

    // Each entry has a key's hash code in its upper half and the size in its lower half, so it is replaced atomically.
    private readonly long[] _sizes = new long[RememberedKeys];
    private readonly ReadSizeEstimator _recentReads = new(ReadSizeEstimator.MinEstimateBytes);

    /// <summary>Returns the weight of a request that sends or receives the given number of bytes.</summary>
    public static int FromBytes(int bytes) => 1 + (bytes / BytesPerUnit);

    /// <summary>Returns the size of the value that a request writes, or is expected to read.</summary>
    public int EstimateBytes(ClientRequest request) => request switch
    {
        ClientRequest.Put put => put.Content.Value.Length,
        ClientRequest.Get => EstimateReadBytes(request.Key),
        _ => 0,
    };

    public int EstimateReadBytes(Key key)
    {
        var hash = key.GetHashCode();
        var entry = Volatile.Read(ref _sizes[hash & (RememberedKeys - 1)]);
        return (int)(entry >> 32) == hash ? (int)entry : _recentReads.EstimatedBytes;
    }

    public void RecordResponse(Key key, ClientResponse response)
    {
        if (response is ClientResponse.Read read)
        {
            _recentReads.RecordRead(read.Versions);
            Remember(key, read.Versions);
        }
        else if (response is ClientResponse.Stored stored)
        {
            Remember(key, stored.Versions);
        }
    }

    private void Remember(Key key, SiblingSet versions)
    {
        var (hash, bytes) = (key.GetHashCode(), Math.Min(versions.TotalValueBytes, int.MaxValue));
        Volatile.Write(ref _sizes[hash & (RememberedKeys - 1)], ((long)hash << 32) | bytes);
    }
}

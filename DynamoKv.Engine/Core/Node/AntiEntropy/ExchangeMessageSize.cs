namespace DynamoKv.Engine.Node.AntiEntropy;

/// <summary>Computes the payload size of anti-entropy messages, excluding network overhead.</summary>
internal static class ExchangeMessageSize
{
    private const int HashBytes = sizeof(ulong);
    private const int AddressBytes = 2 * sizeof(int);

    public static long GetByteCount(Message.OfAntiEntropy message) => message switch
    {
        Message.CompareHashes compare => compare.Nodes.Length * (AddressBytes + HashBytes),
        Message.HashesCompared compared => compared.Differing.Length * (AddressBytes + (2 * HashBytes)),
        Message.ListKeys list => (list.Leaves.Length * AddressBytes) + (list.After is { } after ? GetByteCount(after) : 0),
        Message.KeysListed listed => listed.Keys.Sum(GetByteCount),
        Message.SwapVersions swap => swap.Offered.Sum(GetByteCount) + swap.Wanted.Sum(GetByteCount),
        Message.VersionsSwapped swapped => swapped.Rows.Sum(GetByteCount),
        _ => 0,
    };

    public static long GetByteCount(KeyDigest entry) => GetByteCount(entry.Key) + HashBytes;

    private static long GetByteCount(Key key) => Encoding.UTF8.GetByteCount(key.Text);

    private static long GetByteCount(KeyVersions row) => GetByteCount(row.Key) + row.Versions.EncodedBytes.Length;
}

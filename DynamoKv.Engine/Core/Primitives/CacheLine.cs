namespace DynamoKv.Engine.Primitives;

/// <summary>
/// Memory that nobody has looked at lately takes as long as some hundred instructions to come. Asked for in one short
/// loop, a dozen places come side by side; asked for where each is needed, they come one after the other.
/// </summary>
internal static class CacheLine
{
    /// <summary>Of more keys the first would be gone again when the last have come.</summary>
    public const int MostKeys = 256;

    private const int Bytes = 64;
    private const int MostBytes = 4 * Bytes; // from there on the processor sees by itself how it goes on

    private static int _lastRead;

    /// <summary>Brings the beginning of some bytes into the processor's cache.</summary>
    public static void FetchStart(ReadOnlySpan<byte> bytes)
    {
        var length = Math.Min(bytes.Length, MostBytes);
        for (var at = 0; at < length; at += Bytes)
        {
            Fetch(bytes[at]);
        }

        if (length > 0)
        {
            Fetch(bytes[length - 1]);
        }
    }

    /// <summary>Brings the place there from which a number is read. The compiler drops a read that nobody uses, even a volatile one.</summary>
    public static void Fetch(int read) => Volatile.Write(ref _lastRead, read);
}

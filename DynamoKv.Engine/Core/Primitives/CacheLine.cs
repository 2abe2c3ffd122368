namespace DynamoKv.Engine.Primitives;

/// <summary>
/// Memory that nobody has looked at lately takes as long as some hundred instructions to come. Asked for in one short
/// loop, a dozen places come side by side; asked for where each is needed, they come one after the other.
/// </summary>
internal static class CacheLine
{
    private const int Bytes = 64;

    /// <summary>Brings the beginning of some bytes into the processor's cache.</summary>
    public static void Fetch(ReadOnlySpan<byte> bytes)
    {
        if (!bytes.IsEmpty)
        {
            // A read that is volatile is done though nobody wants what it gives.
            Volatile.Read(in bytes[0]);
            Volatile.Read(in bytes[Math.Min(bytes.Length, Bytes) - 1]);
        }
    }
}

namespace DynamoKv.Benchmarks.Serving;

/// <summary>Counts the successful operations in Valkey's replies. Null means that the replies are incomplete.</summary>
public static class ValkeyResponses
{
    /// <summary>Returns 1 if a GET found a value. The benchmark's values contain no line breaks.</summary>
    public static int? ReadGet(Span<byte> received)
    {
        var isValue = received.StartsWith("$"u8) && !received.StartsWith("$-"u8);
        return received.Count((byte)'\n') < (isValue ? 2 : 1) ? null : isValue ? 1 : 0;
    }

    /// <summary>
    /// Reads the replies to a number of SET commands and one WAITAOF. No SET counts unless WAITAOF reports that the
    /// primary and a replica have synced the writes.
    /// </summary>
    public static int? ReadSets(ReadOnlySpan<byte> received, int sets)
    {
        var lines = received.Count((byte)'\n');
        var array = received.IndexOf("\n*2\r\n"u8);
        if (lines < sets + (array < 0 ? 1 : 3))
        {
            return null;
        }

        var isSynced = array >= 0 && received[array..].IndexOf(":0\r\n"u8) < 0;
        return isSynced ? received.Count("+OK\r\n"u8) : 0;
    }
}

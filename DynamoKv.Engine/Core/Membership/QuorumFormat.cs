namespace DynamoKv.Engine.Membership;

/// <summary>Encodes and decodes the quorum settings as two lines of text: format version and values.</summary>
internal static class QuorumFormat
{
    private const string VersionHeader = "quorum/1";
    private const char Separator = '\t';
    private const int FieldCount = 4;
    private const int QuorumValueCount = 5;

    /// <summary>Encodes the quorum settings. The encoding is canonical: equal records produce equal bytes.</summary>
    public static byte[] Encode(QuorumRecord record) => Encoding.UTF8.GetBytes(string.Create(
        CultureInfo.InvariantCulture,
        $"{VersionHeader}\n{record.Step}{Separator}{record.ChangedAt.Microseconds}{Separator}{FormatQuorum(record.Current)}{Separator}{FormatQuorum(record.Next)}\n"));

    /// <summary>Decodes the output of <see cref="Encode"/>.</summary>
    /// <exception cref="FormatException">The data is malformed, or N, R and W do not form a valid quorum.</exception>
    public static QuorumRecord Decode(ReadOnlySpan<byte> bytes)
    {
        var lines = Encoding.UTF8.GetString(bytes).Split('\n');
        if (lines is not [VersionHeader, var line, ""] || line.Split(Separator) is not { Length: FieldCount } fields
            || !long.TryParse(fields[0], CultureInfo.InvariantCulture, out var step)
            || !long.TryParse(fields[1], CultureInfo.InvariantCulture, out var changedAt)
            || ParseQuorum(fields[2]) is not { } current || (ParseQuorum(fields[3]) is null && fields[3] != "-"))
        {
            throw new FormatException($"The stored quorum settings (N, R and W) are truncated or are not in the {VersionHeader} format.");
        }

        return new QuorumRecord(current, ParseQuorum(fields[3]), step, new Instant(changedAt));
    }

    private static string FormatQuorum(Quorum? quorum) => quorum is null
        ? "-"
        : string.Create(CultureInfo.InvariantCulture, $"{quorum.N}:{quorum.R}:{quorum.W}:{quorum.PrimariesRead}:{quorum.PrimariesWrite}");

    private static Quorum? ParseQuorum(string text)
    {
        var counts = text.Split(':').Select(count => int.TryParse(count, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : -1).ToArray();
        return counts.Length == QuorumValueCount && new Quorum(counts[0], counts[1], counts[2], counts[3], counts[4]) is var quorum && quorum.Validate() is null ? quorum : null;
    }
}

namespace DynamoKv.Engine.Membership;

/// <summary>Encodes and decodes member records as UTF-8 text.</summary>
/// <remarks>A version line is followed by one line per member, sorted by node ID.</remarks>
internal static class MembershipFormat
{
    private const string VersionHeader = "members/1";
    private const char Separator = '\t';

    /// <summary>Encodes a view's member records canonically: equal records produce equal bytes.</summary>
    public static byte[] Encode(MembershipView view) => Encode(view.Members.Select(member => member.Record));

    /// <summary>Encodes member records in the given order.</summary>
    public static byte[] Encode(IEnumerable<MemberRecord> records)
    {
        var text = new StringBuilder(VersionHeader).Append('\n');
        foreach (var record in records)
        {
            text.AppendJoin(Separator, FormatFields(record)).Append('\n');
        }

        return Encoding.UTF8.GetBytes(text.ToString());
    }

    /// <summary>Decodes the output of <see cref="Encode(MembershipView)"/>.</summary>
    /// <exception cref="FormatException">The data is truncated or has an invalid line.</exception>
    public static ImmutableArray<MemberRecord> Decode(ReadOnlySpan<byte> bytes)
    {
        var lines = Encoding.UTF8.GetString(bytes).Split('\n');
        if (lines[0] != VersionHeader || lines[^1].Length != 0)
        {
            throw new FormatException($"The stored cluster membership is truncated or is not in the {VersionHeader} format.");
        }

        var records = ImmutableArray.CreateBuilder<MemberRecord>(lines.Length);
        for (var number = 1; number < lines.Length - 1; number++)
        {
            records.Add(ParseRecord(lines[number].Split(Separator), number));
        }

        return records.ToImmutable();
    }

    private static IEnumerable<string> FormatFields(MemberRecord record) =>
    [
        record.Id.Value,
        Uri.EscapeDataString(record.Address),
        FormattableString.Invariant($"{record.Tokens}"),
        record.Rack is null ? "-" : "=" + Uri.EscapeDataString(record.Rack),
        FormattableString.Invariant($"{record.Generation}"),
        FormattableString.Invariant($"{(int)record.Phase}"),
        FormattableString.Invariant($"{record.ChangedAt.Microseconds}"),
        string.Join(',', record.Stays.Select(stay => FormattableString.Invariant($"{stay.JoinedAt.Microseconds}:{stay.LeftAt?.Microseconds}"))),
    ];

    private static MemberRecord ParseRecord(string[] fields, int line)
    {
        var invariant = System.Globalization.CultureInfo.InvariantCulture;
        if (fields.Length != 8
            || !NodeId.TryParse(fields[0], out var id)
            || !int.TryParse(fields[2], invariant, out var tokens)
            || !int.TryParse(fields[4], invariant, out var generation)
            || !int.TryParse(fields[5], invariant, out var phase) || !Enum.IsDefined((MemberPhase)phase)
            || !long.TryParse(fields[6], invariant, out var changedAt))
        {
            throw new FormatException($"Line {line + 1} of the stored cluster membership is invalid.");
        }

        var stays = fields[7].Length == 0 ? [] : fields[7].Split(',').Select(text => ParseStay(text, line)).ToImmutableArray();
        return new MemberRecord(
            id, Uri.UnescapeDataString(fields[1]), tokens, fields[3] == "-" ? null : Uri.UnescapeDataString(fields[3][1..]),
            generation, (MemberPhase)phase, new Instant(changedAt), stays);
    }

    private static MembershipPeriod ParseStay(string text, int line)
    {
        var invariant = System.Globalization.CultureInfo.InvariantCulture;
        if (text.Split(':') is not [var joined, var left] || !long.TryParse(joined, invariant, out var joinedAt))
        {
            throw new FormatException($"Line {line + 1} of the stored cluster membership has an invalid join or leave time.");
        }

        return new MembershipPeriod(new Instant(joinedAt), long.TryParse(left, invariant, out var leftAt) ? new Instant(leftAt) : null);
    }
}

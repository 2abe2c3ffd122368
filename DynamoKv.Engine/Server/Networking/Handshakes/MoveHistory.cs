using DynamoKv.Engine.Networking.Links;

namespace DynamoKv.Engine.Networking.Handshakes;

/// <summary>The moves that a node stores, and sends in each handshake (docs/adr/0068).</summary>
/// <param name="Own">The record of the node's own data folder.</param>
/// <param name="Known">The latest move that other nodes have reported for each lineage.</param>
internal sealed record MoveHistory(MoveRecord Own, ImmutableArray<MoveRecord> Known)
{
    private const string Header = "moves/1";

    /// <summary>Returns the move that left a folder behind, or null if none is known.</summary>
    public MoveRecord? FindLaterMove(MoveRecord folder) =>
        Known.Append(Own).FirstOrDefault(move => move.Supersedes(folder));

    /// <summary>Adds the moves that another node reports. Returns this instance if none of them is new.</summary>
    public MoveHistory Merge(MoveHistory other)
    {
        var known = Known;
        foreach (var move in other.Known.Append(other.Own).Where(move => move.Count > 0))
        {
            if (known.FirstOrDefault(move.IsSameLineage) is { } earlier)
            {
                known = move.Supersedes(earlier) ? known.Replace(earlier, move) : known;
            }
            else if (known.Length < AddressBook.MaxEntries)
            {
                known = known.Add(move);
            }
        }

        return known == Known ? this : this with { Known = known };
    }

    /// <summary>Encodes a header and one line per record, starting with the node's own.</summary>
    public byte[] Encode() =>
        Encoding.UTF8.GetBytes(string.Join('\n', Known.Prepend(Own).Select(FormatLine).Prepend(Header)));

    /// <exception cref="FormatException">The bytes are not an encoded history.</exception>
    public static MoveHistory Decode(ReadOnlySpan<byte> bytes) =>
        Encoding.UTF8.GetString(bytes).Split('\n') is [Header, var own, .. var known]
            ? new(ParseLine(own), [.. known.Select(ParseLine)])
            : throw CreateFormatError();

    private static string FormatLine(MoveRecord move) => string.Create(
        CultureInfo.InvariantCulture, $"{move.Node.Value}\t{move.Lineage:x}\t{move.Count}\t{move.Address}");

    private static MoveRecord ParseLine(string line) =>
        line.Split('\t') is [var node, var lineageText, var countText, var address] && NodeId.IsValid(node)
        && ulong.TryParse(lineageText, NumberStyles.AllowHexSpecifier, CultureInfo.InvariantCulture, out var lineage)
        && long.TryParse(countText, NumberStyles.None, CultureInfo.InvariantCulture, out var count)
            ? new(new NodeId(node), lineage, count, address)
            : throw CreateFormatError();

    private static FormatException CreateFormatError() => new($"The move counts are not in the {Header} format.");
}

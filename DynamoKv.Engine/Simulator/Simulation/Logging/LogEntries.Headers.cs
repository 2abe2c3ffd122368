// Encodes entry headers: time, node and cause. Most entries belong to the same step as the preceding entry, so they
// refer back to an earlier header.

namespace DynamoKv.Engine.Simulation.Logging;

internal sealed partial class LogEntries
{
    // An entry's first byte holds three fields: the entry kind, the distance back to the anchor entry that stores the
    // time and node (0 for this entry), and a flag that is set if the anchor is also the cause.
    private const int KindBits = 4;
    private const int MaxBackReference = 7;
    private const int CausedByAnchorFlag = 1 << 7;

    private HeaderAnchor _anchor = HeaderAnchor.None;
    private EntryKind _lastWrittenKind;

    private LogWriter BeginEntry(EntryKind kind, in EntryHeader header, object? payload = null)
    {
        _lastWrittenKind = kind;
        var number = Count + 1;
        var writer = _values.Writer.BeginRecord(payload);
        var anchorDistance = number - _anchor.Number;
        if (anchorDistance > MaxBackReference || header.At != _anchor.At || !ReferenceEquals(header.Node?.Value, _anchor.Node))
        {
            writer.WriteByte((int)kind);
            writer.WriteSignedVarint(header.At.Microseconds);
            writer.WriteNode(header.Node);
            WriteCause(writer, header.Cause);
            _anchor = new HeaderAnchor(number, header.At, header.Node?.Value);
        }
        else if (header.Cause == _anchor.Number)
        {
            writer.WriteByte((int)kind | (anchorDistance << KindBits) | CausedByAnchorFlag);
        }
        else
        {
            writer.WriteByte((int)kind | (anchorDistance << KindBits));
            WriteCause(writer, header.Cause);
        }

        return writer;
    }

    private static EntryKind GetEntryKind(byte firstByte) => (EntryKind)(firstByte & ((1 << KindBits) - 1));

    private EntryHeader ReadHeader(ref LogReader reader, int number)
    {
        var firstByte = reader.ReadByte();
        var anchorDistance = (firstByte >> KindBits) & MaxBackReference;
        if (anchorDistance == 0)
        {
            return new EntryHeader(new Instant(reader.ReadSignedVarint()), reader.ReadNode(), ReadCause(ref reader, number), GetEntryKind(firstByte));
        }

        var anchorReader = CreateReader(number - anchorDistance);
        anchorReader.ReadByte();
        return new EntryHeader(
            new Instant(anchorReader.ReadSignedVarint()), anchorReader.ReadNode(),
            (firstByte & CausedByAnchorFlag) != 0 ? number - anchorDistance : ReadCause(ref reader, number),
            GetEntryKind(firstByte));
    }

    private void WriteCause(LogWriter writer, long cause) => writer.WriteSignedVarint(cause == 0 ? 0 : Count + 1 - cause);

    private static long ReadCause(ref LogReader reader, int number) => reader.ReadSignedVarint() is var distance and not 0 ? number - distance : 0;

    private readonly record struct EntryHeader(Instant At, NodeId? Node, long Cause, EntryKind Kind = default);

    /// <summary>The most recent entry that stores its own time and node.</summary>
    private readonly record struct HeaderAnchor(int Number, Instant At, string? Node)
    {
        public static HeaderAnchor None => new(-MaxBackReference, default, null);
    }
}

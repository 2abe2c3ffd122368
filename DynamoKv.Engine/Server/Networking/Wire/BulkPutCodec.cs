using System.Runtime.InteropServices;

namespace DynamoKv.Engine.Networking.Wire;

/// <summary>Encodes and decodes bulk puts. Operation numbers are stored as offsets from the first put.</summary>
internal static class BulkPutCodec
{
    // The same bulk put is sent to several replicas, so its encoding is cached.
    [ThreadStatic]
    private static (Message.BulkPut? Bulk, WireWriter? Fields) _lastEncoded;

    public static void Write(WireWriter writer, Message.BulkPut bulk)
    {
        var fields = _lastEncoded.Fields ??= new WireWriter();
        if (!ReferenceEquals(_lastEncoded.Bulk, bulk))
        {
            _lastEncoded.Bulk = null;
            fields.Clear();
            WriteFields(fields, bulk);
            _lastEncoded.Bulk = bulk;
        }

        writer.WriteRawBytes(fields.Written.Span);
    }

    public static void Write(WireWriter writer, Message.BulkPutAnswered answered)
    {
        foreach (var row in answered.Refused)
        {
            var mark = writer.BeginMessage(2);
            writer.WriteSInt64(1, row.Number - answered.Operation.Number);
            writer.WriteInt64(2, (int)row.Reason);
            writer.WriteNodeId(3, row.Entry);
            writer.EndMessage(mark);
        }
    }

    public static Message.BulkPut ReadPut(ref WireReader reader)
    {
        var operation = reader.OperationIdField(1);
        var rows = new BulkRow[reader.CountOccurrences(2)];
        for (var index = 0; index < rows.Length; index++)
        {
            var row = reader.ReadMessage(2);
            var (number, key, position) = (operation.Number + row.ReadSInt64(1), row.ReadKey(2), new RingPosition(checked((uint)row.ReadInt64(3))));
            rows[index] = new BulkRow(number, key, position, row.ReadSiblingSet(4), OperationMessageCodec.ReadReplacedRow(ref row, 5))
            {
                Entry = row.ReadNodeIdOrNull(7),
            };
            row.SkipRemainingFields();
        }

        return new Message.BulkPut(operation, ImmutableCollectionsMarshal.AsImmutableArray(rows), reader.ReadInt64(3))
        {
            IntendedFor = reader.ReadNodeIdOrNull(4),
        };
    }

    public static Message.BulkPutAnswered ReadResponse(ref WireReader reader)
    {
        var operation = reader.OperationIdField(1);
        return new Message.BulkPutAnswered(operation, reader.ReadRepeated(
            2, (ref WireReader row) => new RefusedRow(operation.Number + row.ReadSInt64(1), row.ReadEnum<RefusalReason>(2))
            {
                Entry = row.ReadNodeIdOrNull(3),
            }));
    }

    private static void WriteFields(WireWriter writer, Message.BulkPut bulk)
    {
        foreach (ref readonly var row in bulk.Rows.AsSpan())
        {
            var mark = writer.BeginMessage(2);
            writer.WriteSInt64(1, row.Number - bulk.Operation.Number);
            writer.WriteKey(2, row.Key);
            writer.WriteInt64(3, row.Position.Value);
            writer.WriteSiblingSet(4, row.Versions);
            OperationMessageCodec.Write(writer, 5, row.Replaces);
            writer.WriteNodeId(7, row.Entry);
            writer.EndMessage(mark);
        }

        writer.WriteInt64(3, bulk.RingEpoch);
        writer.WriteNodeId(4, bulk.IntendedFor);
    }
}

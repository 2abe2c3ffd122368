namespace DynamoKv.Engine.Networking.Wire;

/// <summary>Encodes and decodes hinted handoff messages.</summary>
internal static class HandoffMessageCodec
{
    public static void Write(WireWriter writer, Message.OfHandoff message)
    {
        var mark = writer.BeginMessage(GetFieldNumber(message));
        writer.WriteKey(1, message.Key);
        if (message is Message.HintDelivery delivery)
        {
            writer.WriteSiblingSet(2, delivery.Versions);
            writer.WriteInt64(3, delivery.Backlog);
        }
        else if (message is Message.HintAcknowledged acknowledged)
        {
            writer.WriteFixed64(2, acknowledged.Digest);
        }

        writer.EndMessage(mark);
    }

    public static Message? Read(int kind, ref WireReader reader) => kind switch
    {
        EnvelopeField.HintDelivery => new Message.HintDelivery(reader.ReadKey(1), reader.ReadSiblingSet(2))
        {
            Backlog = reader.ReadInt64(3),
        },
        EnvelopeField.HintAcknowledged => new Message.HintAcknowledged(reader.ReadKey(1), reader.ReadFixed64(2)),
        EnvelopeField.HintRefused => new Message.HintRefused(reader.ReadKey(1)),
        _ => null,
    };

    private static int GetFieldNumber(Message.OfHandoff message) => message switch
    {
        Message.HintDelivery => EnvelopeField.HintDelivery,
        Message.HintAcknowledged => EnvelopeField.HintAcknowledged,
        Message.HintRefused => EnvelopeField.HintRefused,
    };
}

namespace DynamoKv.Engine.Networking.Wire;

/// <summary>Encodes and decodes gossip: the member records, followed by one heartbeat per member.</summary>
internal static class MembershipMessageCodec
{
    public static void Write(WireWriter writer, Message.OfMembership message)
    {
        var mark = writer.BeginMessage(GetFieldNumber(message));
        var view = writer.BeginMessage(1);
        writer.WriteBytes(1, MembershipFormat.Encode(message.View));
        foreach (var (_, pulse) in message.View.Members)
        {
            Write(writer, 2, pulse);
        }

        if (message.View.Numbers is { } quorumRecord)
        {
            writer.WriteBytes(3, QuorumFormat.Encode(quorumRecord));
        }

        writer.EndMessage(view);
        writer.WriteInstant(2, message.SentAt);
        writer.WriteInstant(3, message.SenderWallTime);
        WriteDiskRegistry(writer, 4, message.DiskRegistry);
        WriteHorizon(writer, 5, message.Horizon);
        if (message.GivenUp is { } givenUp)
        {
            writer.WriteBytes(6, givenUp.Encode());
        }

        writer.EndMessage(mark);
    }

    public static Message? Read(int kind, ref WireReader reader) => kind switch
    {
        EnvelopeField.Gossip => new Message.Gossip(ReadView(reader.ReadMessage(1)))
        {
            SentAt = reader.ReadInstant(2),
            SenderWallTime = reader.ReadInstant(3),
            DiskRegistry = ReadDiskRegistry(ref reader, 4),
            Horizon = ReadHorizon(ref reader, 5),
            GivenUp = ReadGivenUp(ref reader, 6),
        },
        EnvelopeField.GossipReply => new Message.GossipReply(ReadView(reader.ReadMessage(1)))
        {
            SentAt = reader.ReadInstant(2),
            SenderWallTime = reader.ReadInstant(3),
            DiskRegistry = ReadDiskRegistry(ref reader, 4),
            Horizon = ReadHorizon(ref reader, 5),
            GivenUp = ReadGivenUp(ref reader, 6),
        },
        _ => null,
    };

    public static void WriteDiskRegistry(WireWriter writer, int field, DiskRegistry? registry)
    {
        if (registry is not null)
        {
            writer.WriteBytes(field, registry.Encode());
        }
    }

    public static DiskRegistry? ReadDiskRegistry(ref WireReader reader, int field) =>
        reader.TrySeekField(field) ? DiskRegistry.Decode(reader.ReadBytes(field)) : null;

    public static void WriteHorizon(WireWriter writer, int field, ReapHorizon? horizon)
    {
        if (horizon is not null)
        {
            writer.WriteBytes(field, horizon.Encode());
        }
    }

    public static ReapHorizon? ReadHorizon(ref WireReader reader, int field) =>
        reader.TrySeekField(field) ? ReapHorizon.Decode(reader.ReadBytes(field)) : null;

    private static GivenUpMembers? ReadGivenUp(ref WireReader reader, int field) =>
        reader.TrySeekField(field) ? GivenUpMembers.Decode(reader.ReadBytes(field)) : null;

    private static int GetFieldNumber(Message.OfMembership message) => message switch
    {
        Message.Gossip => EnvelopeField.Gossip,
        Message.GossipReply => EnvelopeField.GossipReply,
    };

    private static void Write(WireWriter writer, int field, MemberHeartbeat pulse)
    {
        var mark = writer.BeginMessage(field);
        writer.WriteInt64(1, pulse.Life);
        writer.WriteInt64(2, pulse.Heartbeat);
        writer.WriteFixed64(3, pulse.ReadyFor);
        writer.WriteBool(5, pulse.HasRestoredRows);
        writer.EndMessage(mark);
    }

    private static MembershipView ReadView(WireReader reader)
    {
        var records = MembershipFormat.Decode(reader.ReadBytes(1));
        var pulses = reader.ReadRepeated(2, (ref WireReader entry) => new MemberHeartbeat(entry.ReadInt64(1), entry.ReadInt64(2), entry.ReadFixed64(3))
        {
            HasRestoredRows = entry.ReadBool(5),
        });
        var quorumRecord = reader.TrySeekField(3) ? QuorumFormat.Decode(reader.ReadBytes(3)) : null;
        reader.SkipRemainingFields();
        if (pulses.Length != records.Length)
        {
            throw new WireException($"The membership view lists {records.Length} members but {pulses.Length} heartbeats.");
        }

        var members = ImmutableArray.CreateBuilder<MemberState>(records.Length);
        for (var index = 0; index < records.Length; index++)
        {
            members.Add(new MemberState(GetRecordAndValidateOrder(records, index), pulses[index]));
        }

        return MembershipView.FromSortedMembers(members.MoveToImmutable()).With(quorumRecord);
    }

    private static MemberRecord GetRecordAndValidateOrder(ImmutableArray<MemberRecord> records, int index) =>
        index == 0 || records[index - 1].Id < records[index].Id
            ? records[index]
            : throw new WireException("The members in the membership view are not sorted.");
}

using System.Runtime.InteropServices;

namespace DynamoKv.Engine.Networking.Wire;

/// <summary>Reads and writes operation IDs, dots, contexts and per-replica results as Protobuf fields.</summary>
internal static class OperationFieldExtensions
{
    public static void OperationIdField(this WireWriter writer, int field, OperationId operation)
    {
        var mark = writer.BeginMessage(field);
        writer.WriteNodeId(1, operation.Entry);
        writer.WriteInt64(2, operation.Number);
        writer.EndMessage(mark);
    }

    public static OperationId OperationIdField(this ref WireReader reader, int field)
    {
        var inner = reader.ReadMessage(field);
        var operation = new OperationId(inner.ReadNodeId(1), inner.ReadInt64(2));
        inner.SkipRemainingFields();
        return operation;
    }

    public static void DotField(this WireWriter writer, int field, Dot dot)
    {
        var mark = writer.BeginMessage(field);
        writer.WriteNodeId(1, dot.Actor.Node);
        writer.WriteInt64(2, dot.Actor.Incarnation);
        writer.WriteInt64(3, dot.Counter);
        writer.EndMessage(mark);
    }

    public static Dot DotField(this ref WireReader reader, int field)
    {
        var inner = reader.ReadMessage(field);
        var dot = new Dot(new VersionActor(inner.ReadNodeId(1), inner.ReadInt64(2)), inner.ReadInt64(3));
        inner.SkipRemainingFields();
        return dot;
    }

    public static void ContextField(this WireWriter writer, int field, CausalContext? context)
    {
        if (context is null)
        {
            return;
        }

        var mark = writer.BeginMessage(field);
        writer.WriteVectorClock(1, context.Clock);
        writer.WriteNodeId(2, context.FastestReplica);
        writer.EndMessage(mark);
    }

    public static CausalContext ContextField(this ref WireReader reader, int field)
    {
        var inner = reader.ReadMessage(field);
        var context = new CausalContext(inner.ReadVectorClock(1), inner.ReadNodeIdOrNull(2));
        inner.SkipRemainingFields();
        return context;
    }

    public static CausalContext? ReadContextOrNull(this ref WireReader reader, int field) =>
        reader.TrySeekField(field) ? reader.ContextField(field) : null;

    public static void NodeListField(this WireWriter writer, int field, ImmutableArray<NodeId> nodes)
    {
        foreach (var node in nodes)
        {
            writer.WriteNodeId(field, node);
        }
    }

    public static ImmutableArray<NodeId> NodeListField(this ref WireReader reader, int field)
    {
        var nodes = new NodeId[reader.CountOccurrences(field)];
        for (var index = 0; index < nodes.Length; index++)
        {
            nodes[index] = reader.ReadNodeId(field);
        }

        return ImmutableCollectionsMarshal.AsImmutableArray(nodes);
    }

    public static void ParticipationField(this WireWriter writer, int field, Participation replicas)
    {
        var mark = writer.BeginMessage(field);
        var (succeeded, failed, silent) = replicas.ResultMasks;
        writer.NodeListField(1, replicas.Asked);
        writer.WriteInt64(2, (long)succeeded);
        writer.WriteInt64(3, (long)failed);
        writer.WriteInt64(4, (long)silent);
        writer.WriteInt64(5, replicas.Required);
        foreach (var (holder, intended) in replicas.Hinted)
        {
            var inner = writer.BeginMessage(6);
            writer.WriteNodeId(1, holder);
            writer.WriteNodeId(2, intended);
            writer.EndMessage(inner);
        }

        writer.EndMessage(mark);
    }

    public static Participation ParticipationField(this ref WireReader reader, int field)
    {
        var inner = reader.ReadMessage(field);
        var contacted = inner.NodeListField(1);
        if (contacted.Length > QuorumCounter.MaxAsked)
        {
            throw new WireException($"The response lists {contacted.Length} replicas, but the maximum is {QuorumCounter.MaxAsked}.");
        }

        var all = NodeBitmask.GetFullMask(contacted);
        var (succeeded, failed, silent) = ((ulong)inner.ReadInt64(2), (ulong)inner.ReadInt64(3), (ulong)inner.ReadInt64(4));
        var replicas = new Participation(contacted, succeeded & all, failed & all, silent & all, inner.ReadInt32(5)) { Hinted = ReadFallbackNodes(ref inner) };
        inner.SkipRemainingFields();
        return replicas;
    }

    private static ImmutableArray<FallbackReplica> ReadFallbackNodes(ref WireReader reader) =>
        reader.TrySeekField(6) ? reader.ReadRepeated(6, static (ref WireReader inner) => new FallbackReplica(inner.ReadNodeId(1), inner.ReadNodeId(2))) : [];
}

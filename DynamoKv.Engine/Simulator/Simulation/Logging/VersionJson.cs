using System.IO.Hashing;

namespace DynamoKv.Engine.Simulation.Logging;

/// <summary>Writes nodes, operations, versions and contexts as canonical JSON.</summary>
internal static class VersionJson
{
    private static readonly ulong EmptyVersionsDigest = XxHash64.HashToUInt64(SiblingSet.Empty.Encode());

    public static JsonLineWriter WriteLink(this JsonLineWriter json, long number, NodeId sender, NodeId receiver)
    {
        json.WriteNumber("message", number);
        json.WriteString("from", sender.Value);
        json.WriteString("to", receiver.Value);
        return json;
    }

    public static JsonLineWriter WriteOperation(this JsonLineWriter json, OperationId operation, Key key)
    {
        json.WriteOperation(operation);
        json.WriteString("key", key.Text);
        return json;
    }

    public static JsonLineWriter WriteOperationIfKnown(this JsonLineWriter json, OperationId? operation) =>
        operation is { } known ? json.WriteOperation(known) : json;

    public static JsonLineWriter WriteKey(this JsonLineWriter json, OperationId? operation, Key key) =>
        json.WriteOperationIfKnown(operation).WriteString("key", key.Text);

    public static JsonLineWriter WriteNodes(this JsonLineWriter json, string name, ImmutableArray<NodeId> nodes)
    {
        json.WriteStartArray(name);
        foreach (var node in nodes)
        {
            json.WriteStringValue(node.Value);
        }

        json.WriteEndArray();
        return json;
    }

    /// <summary>Writes each fallback as "D for A", where A is the intended replica. Omits an empty list.</summary>
    public static void WriteFallbackNodes(this JsonLineWriter json, string name, ImmutableArray<FallbackReplica> fallbacks)
    {
        if (fallbacks.IsEmpty)
        {
            return;
        }

        json.WriteStartArray(name);
        foreach (var (holder, intended) in fallbacks)
        {
            json.WriteStringValue($"{holder} for {intended}");
        }

        json.WriteEndArray();
    }

    public static JsonLineWriter WriteFlagIfSet(this JsonLineWriter json, string name, bool flag)
    {
        if (flag)
        {
            json.WriteBoolean(name, true);
        }

        return json;
    }

    public static JsonLineWriter WriteNumberIfNotNull(this JsonLineWriter json, string name, long? number)
    {
        if (number is { } value)
        {
            json.WriteNumber(name, value);
        }

        return json;
    }

    /// <summary>Writes the dots and clocks of the versions, and a digest of their canonical bytes.</summary>
    public static JsonLineWriter WriteVersions(this JsonLineWriter json, SiblingSet versions)
    {
        json.WriteStartArray("versions");
        foreach (var sibling in versions.Siblings)
        {
            json.WriteStartObject();
            json.WriteDot("dot", sibling.Dot);
            json.WriteClock("past", sibling.Past);
            if (sibling.IsTombstone)
            {
                json.WriteBoolean("tombstone", true);
            }

            if (sibling.ExpiresAt is { } due)
            {
                json.WriteString("expires", due.ToString());
            }

            json.WriteEndObject();
        }

        json.WriteEndArray();
        json.WriteString("versionsDigest", (versions.IsEmpty ? EmptyVersionsDigest : versions.Digest).ToString("x16", CultureInfo.InvariantCulture));
        return json;
    }

    public static JsonLineWriter WriteContext(this JsonLineWriter json, CausalContext context)
    {
        json.WriteClock("context", context.Clock);
        if (context.FastestReplica is { } fastest)
        {
            json.WriteString("fastest", fastest.Value);
        }

        return json;
    }

    // Write the entries with their incarnations, which VectorClock.ToString omits for readability.
    private static void WriteClock(this JsonLineWriter json, string name, VectorClock clock)
    {
        json.WriteStartArray(name);
        foreach (var entry in clock.Entries)
        {
            json.WriteClockEntry(entry.Actor, entry.Counter);
        }

        json.WriteEndArray();
    }
}

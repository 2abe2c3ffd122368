using System.Text.Unicode;
using DynamoKv.Web.Api.Data;
using DynamoKv.Web.Api.Riak;

namespace DynamoKv.Web.Api;

/// <summary>Converts common engine values to their JSON representations.</summary>
internal static class ApiDtoMapper
{
    public static double ToSeconds(Instant instant) => instant.TotalSeconds;

    public static double? ToSecondsOrNull(Instant? instant) => instant is { } time ? ToSeconds(time) : null;

    public static Instant FromSeconds(double seconds) => new((long)Math.Round(seconds * 1_000_000));

    /// <summary>
    /// Converts a vector clock to a map of counters. A node's newest incarnation is keyed by the node name, and older
    /// incarnations by "node/incarnation".
    /// </summary>
    public static IReadOnlyDictionary<string, long> ToCounterMap(VectorClock clock)
    {
        var counters = new SortedList<string, long>(clock.Count, StringComparer.Ordinal);
        var entries = clock.Entries;
        for (var index = 0; index < entries.Length; index++)
        {
            var actor = entries[index].Actor;
            var isNewest = index + 1 == entries.Length || entries[index + 1].Actor.Node != actor.Node;
            counters[isNewest ? actor.Node.Value : actor.ToString()] = entries[index].Counter;
        }

        return counters;
    }

    public static (string Value, string Encoding) EncodeValue(ReadOnlyMemory<byte> bytes) => Utf8.IsValid(bytes.Span)
        ? (Encoding.UTF8.GetString(bytes.Span), "utf8")
        : EncodeAsBase64(bytes);

    public static (string Value, string Encoding) EncodeAsBase64(ReadOnlyMemory<byte> bytes) => (Convert.ToBase64String(bytes.Span), "base64");

    public static SiblingInfo ToSiblingInfo(Sibling sibling)
    {
        var (value, encoding) = EncodeValue(sibling.Value);
        return new SiblingInfo(
            value, encoding, sibling.ContentType, ToCounterMap(sibling.Clock), sibling.Dot.ToString(), ToSeconds(sibling.WrittenAt), sibling.IsTombstone)
        {
            ContentEncoding = RiakMetadata.GetContentEncoding(sibling),
            ExpiresAt = sibling.ExpiresAt is { } due ? ToSeconds(due) : null,
        };
    }

    public static IReadOnlyList<SiblingInfo> ToSiblingInfos(SiblingSet versions) =>
        versions.Siblings is [var only] ? new[] { ToSiblingInfo(only) } : [.. versions.Siblings.Select(ToSiblingInfo)];

    public static IReadOnlyList<string> ToNodeNames(IEnumerable<NodeId> nodes) => [.. nodes.Select(node => node.Value)];

    /// <summary>This overload avoids LINQ allocations on the hot path of single-key requests.</summary>
    public static IReadOnlyList<string> ToNodeNames(ImmutableArray<NodeId> nodes)
    {
        var names = nodes.IsEmpty ? [] : new string[nodes.Length];
        for (var index = 0; index < names.Length; index++)
        {
            names[index] = nodes[index].Value;
        }

        return names;
    }

    public static WriteResult ToWriteResult(Key key, Participation replicas, bool isQuorumAchieved) => new(
        key.Text, ToNodeNames(replicas.Succeeded), ToNodeNames(replicas.Failed), ToNodeNames(replicas.Silent),
        replicas.Hinted.IsEmpty
            ? []
            : [.. replicas.Hinted.Select(fallback => new HintInfo(fallback.Intended.Value, fallback.Holder.Value))],
        replicas.Succeeded.Length, isQuorumAchieved, replicas.Required);

    public static ReadResult ToReadResult(Participation replicas, bool isQuorumAchieved, ImmutableArray<NodeId> repaired) =>
        new(replicas.Succeeded.Length, replicas.Required, isQuorumAchieved, ToNodeNames(repaired));
}

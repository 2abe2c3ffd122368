using DynamoKv.Engine.Projections;
using DynamoKv.Engine.Projections.Graphs;

namespace DynamoKv.Tests.Projections.Graphs;

/// <summary>A naive reference implementation of the version graph, used as a test oracle.</summary>
internal static class NaiveVersionGraph
{
    /// <summary>Returns each write of the key with the number of the event in which it first appears.</summary>
    public static (Dot Dot, long Number)[] GetWrites(IEnumerable<LogEntry> log, Key key) =>
        [.. log.SelectMany(entry => GetVersionsInEvent(entry, key).Select(version => (version.Dot, entry.Number))).DistinctBy(write => write.Dot)];

    /// <summary>Returns the locations that hold a write, such as "A Disk " or "B Hint D".</summary>
    public static string[] GetHolders(ClusterSnapshot snapshot, Key key, Dot dot) =>
        [.. snapshot.Nodes.Values.SelectMany(node => DescribeLocations(node, key, dot))];

    /// <summary>Returns the versions that a version descends from directly.</summary>
    public static Dot[] GetParents(WrittenVersion version, IReadOnlyList<WrittenVersion> all)
    {
        var seen = all.Where(version.HasSeen).ToArray();
        return [.. seen.Where(one => !seen.Any(other => other.HasSeen(one))).Select(one => one.Dot).Order()];
    }

    /// <summary>Returns the dots of the stored versions that no other stored version supersedes.</summary>
    public static Dot[] GetCurrentVersions(ClusterSnapshot snapshot, Key key)
    {
        var held = snapshot.Nodes.Values.SelectMany(node => GetStoredSiblingSets(node, key)).SelectMany(set => set.Siblings).DistinctBy(version => version.Dot).ToArray();
        return [.. held.Where(one => !held.Any(other => other.Past.Covers(one.Dot))).Select(one => one.Dot).Order()];
    }

    /// <summary>Returns the earliest later write that does not descend from the version, or null.</summary>
    public static Dot? FindLastWriteWinner(WrittenVersion version, IReadOnlyList<WrittenVersion> all) => all
        .Where(other => (other.Version.WrittenAt, other.Dot).CompareTo((version.Version.WrittenAt, version.Dot)) > 0 && !other.Seen.Covers(version.Dot))
        .OrderBy(other => other.Version.WrittenAt).ThenBy(other => other.Dot).Select(other => (Dot?)other.Dot).FirstOrDefault();

    private static ImmutableArray<Sibling> GetVersionsInEvent(LogEntry entry, Key key) => entry.What switch
    {
        TraceEvent.VersionsStored stored when stored.Key == key => stored.Versions.Siblings,
        TraceEvent.HintKept kept when kept.Key == key => kept.Versions.Siblings,
        _ => [],
    };

    private static IEnumerable<SiblingSet> GetStoredSiblingSets(NodeView node, Key key) => new[] { node.Rows.GetValueOrDefault(key), node.Buffered.GetValueOrDefault(key) }
        .Concat(node.Hints.Values.Select(kept => kept.GetValueOrDefault(key)?.Versions)).OfType<SiblingSet>();

    private static IEnumerable<string> DescribeLocations(NodeView node, Key key, Dot dot)
    {
        if (ContainsDot(node.Rows.GetValueOrDefault(key), dot))
        {
            yield return $"{node.Id} Disk ";
        }

        if (ContainsDot(node.Buffered.GetValueOrDefault(key), dot))
        {
            yield return $"{node.Id} Memory ";
        }

        foreach (var (target, kept) in node.Hints.Where(one => ContainsDot(one.Value.GetValueOrDefault(key)?.Versions, dot)))
        {
            yield return $"{node.Id} Hint {target}";
        }
    }

    private static bool ContainsDot(SiblingSet? versions, Dot dot) =>
        versions?.Siblings.Any(version => version.Dot == dot) == true;
}

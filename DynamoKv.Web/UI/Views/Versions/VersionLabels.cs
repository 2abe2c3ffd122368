using DynamoKv.Engine.Projections.Graphs;
using DynamoKv.Web.UI.Views.Labels;
using DynamoKv.Web.UI.Views.Responses;

namespace DynamoKv.Web.UI.Views.Versions;

/// <summary>Formats version names and descriptions for the version graph, its table view and summaries.</summary>
public static class VersionLabels
{
    /// <summary>Returns a name such as "v3", or a name based on the dot if the write is not in the event log.</summary>
    public static string FormatName(WrittenVersion version) => version.Ordinal > 0
        ? SiblingNames.Format(version.Ordinal)
        : TextTemplate.Format(VersionsText.NameOfUnknown, version.Dot.Actor.Node, version.Dot.Counter);

    public static string FormatName(VersionGraph graph, Dot dot) =>
        graph.Find(dot) is { } version ? FormatName(version.Written) : dot.ToString();

    public static string FormatValue(WrittenVersion version) => ClientResponseFormatter.FormatValue(version.Version);

    /// <summary>Formats the coordinator and client of a write, such as "at B" or "at B for Ann".</summary>
    public static string FormatWriter(WrittenVersion version) => version.Client is { } client
        ? TextTemplate.Format(VersionsText.ByClient, version.Coordinator, client)
        : TextTemplate.Format(VersionsText.By, version.Coordinator);

    /// <summary>Lists the version's holders with their status, such as "A, B ✕; C keeps it for D".</summary>
    public static string FormatHolders(GraphVersion version)
    {
        var own = version.Holders.Where(holder => holder.Place != HolderPlace.Hint).Select(FormatHolder).ToArray();
        var hints = version.Holders.Where(holder => holder.Place == HolderPlace.Hint).Select(FormatHolder);
        return string.Join("; ", own.Length == 0 ? hints : hints.Prepend(TextTemplate.FormatList(own)));
    }

    /// <summary>Formats a clock with the graph's numbers, or the timestamp that replaces the clock.</summary>
    public static string FormatClock(VersionGraph graph, GraphVersion version) => version.IsOrderedByTimestamp
        ? TextTemplate.FormatTime(version.Written.Version.WrittenAt)
        : graph.Numbering.Format(version.Written.Version);

    /// <summary>
    /// Finds a sibling that plain vector clocks would wrongly discard, along with the sibling that appears to supersede
    /// it. Returns null if there is none.
    /// </summary>
    public static (WrittenVersion Dropped, WrittenVersion By)? FindFalselyDominatedSibling(VersionGraph graph)
    {
        var siblings = graph.Current.Select(version => version.Written).ToArray();
        return siblings.SelectMany(one => siblings.Select(other => ((WrittenVersion, WrittenVersion)?)(one, other)))
            .FirstOrDefault(pair => pair!.Value.Item1.Version.Clock.CompareTo(pair.Value.Item2.Version.Clock) == ClockRelation.Before);
    }

    public static string FormatHeldByText(GraphVersion version) =>
        version.Holders.IsEmpty ? VersionsText.HeldByNoNode : TextTemplate.Format(VersionsText.HeldBy, FormatHolders(version));

    public static string FormatState(GraphVersion version)
    {
        var state = version.IsExpired ? VersionsText.Expired
            : version.IsCurrent ? VersionsText.Current
            : version.IsLost ? VersionsText.Lost
            : VersionsText.Superseded;
        return version.Written.Version.IsTombstone ? state + ", " + VersionsText.Tombstone : state;
    }

    public static string FormatRelation(ClockRelation relation) => relation switch
    {
        ClockRelation.Before => VersionsText.RelationBefore,
        ClockRelation.After => VersionsText.RelationAfter,
        ClockRelation.Concurrent => VersionsText.RelationConcurrent,
        _ => VersionsText.RelationEqual,
    };

    public static string DescribeRelation(ClockRelation relation, string left, string right) => TextTemplate.Format(
        relation switch
        {
            ClockRelation.Before => VersionsText.VerdictBefore,
            ClockRelation.After => VersionsText.VerdictAfter,
            ClockRelation.Concurrent => VersionsText.VerdictConcurrent,
            _ => VersionsText.VerdictEqual,
        },
        left,
        right);

    public static string FormatAccessibleLabel(VersionGraph graph, GraphVersion version) => TextTemplate.Format(
        version.IsOrderedByTimestamp ? VersionsText.TimestampedBoxLabel : VersionsText.BoxLabel,
        FormatName(version.Written), FormatValue(version.Written), FormatClock(graph, version),
        FormatWriter(version.Written), FormatHeldByText(version), FormatState(version));

    public static string FormatTimestamp(Sibling version) =>
        TextTemplate.Format(VersionsText.Timestamp, TextTemplate.FormatTime(version.WrittenAt));

    private static string FormatHolder(VersionHolder holder)
    {
        var name = holder.Place switch
        {
            HolderPlace.Hint => TextTemplate.Format(VersionsText.HintFor, holder.Node, holder.Target),
            HolderPlace.Memory => TextTemplate.Format(VersionsText.InMemory, holder.Node),
            _ => holder.Node.Value,
        };
        return holder.Condition == Engine.Projections.NodeCondition.Up
            ? name
            : TextTemplate.Format("{0} {1}", name, NodeConditionFormatter.GetIcon(holder.Condition));
    }
}

using DynamoKv.Engine.Projections.Graphs;
using DynamoKv.Web.Components.Panels;
using DynamoKv.Web.Components.Ring;

namespace DynamoKv.Web.Components.Versions;

/// <summary>A version in words, the same in the picture, in its twin and in the sentences.</summary>
public static class VersionLabels
{
    /// <summary>"v3": D is the name of a node; a write that only a disk knows by its dot.</summary>
    public static string Name(WrittenVersion version) => version.Ordinal > 0
        ? TextTemplate.Fill(VersionsText.Name, version.Ordinal)
        : TextTemplate.Fill(VersionsText.NameOfUnknown, version.Dot.Actor.Node, version.Dot.Counter);

    /// <summary>The name of a dot's version.</summary>
    public static string Name(VersionGraph graph, Dot dot) =>
        graph.Find(dot) is { } version ? Name(version.Written) : dot.ToString();

    /// <summary>The value.</summary>
    public static string Value(WrittenVersion version) => AnswerText.Value(version.Version);

    /// <summary>"at B", "at B for Ann".</summary>
    public static string By(WrittenVersion version) => version.Client is { } client
        ? TextTemplate.Fill(VersionsText.ByClient, version.Coordinator, client)
        : TextTemplate.Fill(VersionsText.By, version.Coordinator);

    /// <summary>"A, B ✕; C keeps it for D": who holds it, where, and whether that node runs.</summary>
    public static string Holders(GraphVersion version)
    {
        var own = version.Holders.Where(holder => holder.Place != HolderPlace.Hint).Select(Holder).ToArray();
        var hints = version.Holders.Where(holder => holder.Place == HolderPlace.Hint).Select(Holder);
        return string.Join("; ", own.Length == 0 ? hints : hints.Prepend(TextTemplate.List(own)));
    }

    /// <summary>
    /// The clock; where it would mislead, since a node counts all its writes, the write apart from what it had seen:
    /// "(C,4) saw (B,1)".
    /// </summary>
    public static string Clock(VersionGraph graph, WrittenVersion version)
    {
        var seen = version.Seen.IsEmpty ? VersionsText.SawNothing : version.Seen.ToString().Trim('[', ']');
        return Dropped(graph) is not null
            ? TextTemplate.Fill(VersionsText.WriteSaw, version.Dot.Actor.Node, version.Dot.Counter, seen)
            : version.Version.Clock.ToString();
    }

    /// <summary>
    /// A sibling that plain vector clocks would drop, and the one whose clock covers it; null: there is none.
    /// </summary>
    public static (WrittenVersion Dropped, WrittenVersion By)? Dropped(VersionGraph graph)
    {
        ArgumentNullException.ThrowIfNull(graph);
        var siblings = graph.Current.Select(version => version.Written).ToArray();
        return siblings.SelectMany(one => siblings.Select(other => ((WrittenVersion, WrittenVersion)?)(one, other)))
            .FirstOrDefault(pair => pair!.Value.Item1.Version.Clock.CompareTo(pair.Value.Item2.Version.Clock) == ClockRelation.Before);
    }

    /// <summary>"held by A, B".</summary>
    public static string HeldBy(GraphVersion version) =>
        version.Holders.IsEmpty ? VersionsText.HeldByNobody : TextTemplate.Fill(VersionsText.HeldBy, Holders(version));

    /// <summary>"current", "superseded, deleted".</summary>
    public static string State(GraphVersion version)
    {
        var state = version.IsCurrent ? VersionsText.Current : VersionsText.Superseded;
        return version.Written.Version.IsTombstone ? state + ", " + VersionsText.Tombstone : state;
    }

    /// <summary>"before", "concurrent".</summary>
    public static string Relation(ClockRelation relation) => relation switch
    {
        ClockRelation.Before => VersionsText.WordBefore,
        ClockRelation.After => VersionsText.WordAfter,
        ClockRelation.Concurrent => VersionsText.WordConcurrent,
        _ => VersionsText.WordEqual,
    };

    /// <summary>How two versions stand to each other, a sentence.</summary>
    public static string Verdict(ClockRelation relation, string left, string right) => TextTemplate.Fill(
        relation switch
        {
            ClockRelation.Before => VersionsText.VerdictBefore,
            ClockRelation.After => VersionsText.VerdictAfter,
            ClockRelation.Concurrent => VersionsText.VerdictConcurrent,
            _ => VersionsText.VerdictEqual,
        },
        left,
        right);

    /// <summary>The whole of a box in words.</summary>
    public static string Label(GraphVersion version) => TextTemplate.Fill(
        VersionsText.BoxLabel, Name(version.Written), Value(version.Written), version.Written.Version.Clock,
        By(version.Written), HeldBy(version), State(version));

    private static string Holder(VersionHolder holder)
    {
        var name = holder.Place switch
        {
            HolderPlace.Hint => TextTemplate.Fill(VersionsText.HintFor, holder.Node, holder.Target),
            HolderPlace.Memory => TextTemplate.Fill(VersionsText.InMemory, holder.Node),
            _ => holder.Node.Value,
        };
        return holder.Condition == Engine.Projections.NodeCondition.Up
            ? name
            : TextTemplate.Fill("{0} {1}", name, ConditionText.Icon(holder.Condition));
    }
}

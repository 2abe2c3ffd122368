using DynamoKv.Web.UI.Views.Labels;

namespace DynamoKv.Web.UI.Views.Topology;

/// <summary>Writes the sentences above and below the topology diagram.</summary>
internal static class TopologySummary
{
    private const int MaxListedNodes = 8;
    private const int MaxListedLinks = 3;

    public static string DescribeReachability(
        NetworkSides model, ImmutableArray<TopologyLink> links, ClusterSnapshot snapshot)
    {
        var sides = model.Sides;
        if (sides.Length > 1 && sides.All(model.IsClean))
        {
            return TextTemplate.Format(TopologyText.Partitioned, sides.Length > MaxListedNodes
                ? TextTemplate.Format(TopologyText.SideCount, sides.Length)
                : string.Join(TopologyText.PartitionSeparator, sides.Select(side => FormatNodes(side.Nodes))));
        }

        if (model.Form == NetworkForm.Sides)
        {
            var sentences =
                from sender in sides
                from receiver in sides
                where !model.CanSend(sender, receiver)
                let isOneWay = model.CanSend(receiver, sender)
                where isOneWay || sender.Number < receiver.Number
                select TextTemplate.Format(
                    isOneWay ? TopologyText.SideBlocked : TopologyText.SidesApart, sender.Number, receiver.Number);
            return string.Join(' ', sentences);
        }

        var broken = links.Where(link => !link.HasUnresponsiveEndpoint
            && link.State is TopologyLinkState.Cut or TopologyLinkState.OneWay or TopologyLinkState.Silent).ToArray();
        return broken.Length == 0 ? DescribeNodes(links, snapshot) : TextTemplate.Format(
            broken.Length > MaxListedLinks ? TopologyText.LinksDownMore : TopologyText.LinksDown,
            TextTemplate.FormatList(broken.Take(MaxListedLinks).Select(link => link.Name)),
            broken.Length - MaxListedLinks);
    }

    /// <summary>States what the links share. Null if that is unknown, as in a live cluster.</summary>
    public static string? DescribeRule(TopologyNetwork network, ViewContext context)
    {
        if (network.Rule?.Describe() is not { Length: > 0 } rule)
        {
            return null;
        }

        var template = (network.HasRackBridges, network.Exceptions.IsEmpty) switch
        {
            (true, true) => TopologyText.RackRule,
            (true, false) => TopologyText.RackRuleExcept,
            (false, true) => TopologyText.Rule,
            (false, false) => TopologyText.RuleExcept,
        };
        return TextTemplate.Format(template, rule, network.Exceptions.Length)
            + (context.Session.Scenario?.Network.Options.Legs is null ? "" : " " + TopologyText.OwnLegs);
    }

    /// <summary>Counts the exceptions that have no label, by kind. Null if there are none.</summary>
    public static string? CountUnlabeled(IReadOnlyCollection<TopologyLink> links)
    {
        var counts = links.CountBy(link => link.Forward.IsCut && link.Back.IsCut ? TopologyText.CountCut
            : link.IsBlocked ? TopologyText.CountOneWay : TopologyText.CountOther);
        return links.Count == 0 ? null : TextTemplate.Format(
            TopologyText.Unlabeled,
            TextTemplate.FormatList(counts.Select(count => TextTemplate.Format(count.Key, count.Value))));
    }

    /// <summary>Names the key's replicas and any stale ones. Null if no node shows a value.</summary>
    public static string? DescribeReplicas(ViewContext context, IReadOnlyList<TopologyNode> nodes)
    {
        if (context.Key is not { } key || nodes.All(node => node.Values.IsEmpty))
        {
            return null;
        }

        ImmutableArray<NodeId> stale =
            [.. nodes.Where(node => StoredValueLabels.IsStale(node.Values)).Select(node => node.Node)];
        return TextTemplate.Format(
            stale.IsEmpty ? TopologyText.Replicas : TopologyText.ReplicasStale, key,
            TextTemplate.FormatList(context.GetPreferenceList(key)), FormatNodes(stale));
    }

    public static string FormatNodes(ImmutableArray<NodeId> nodes) => nodes.Length > MaxListedNodes
        ? TextTemplate.Format(TopologyText.Count, nodes.Length)
        : TextTemplate.FormatList(nodes);

    private static string DescribeNodes(ImmutableArray<TopologyLink> links, ClusterSnapshot snapshot)
    {
        ImmutableArray<NodeId> Find(Func<NodeView, bool> matches) =>
            [.. snapshot.Nodes.Values.Where(matches).Select(node => node.Id)];
        var pending = Find(NodeConditionFormatter.IsAwaitingFirstStatus);
        var silent = Find(node => node.Condition == NodeCondition.Silent);
        var down = Find(node => node.Condition == NodeCondition.Down);
        if (!down.IsEmpty)
        {
            return silent.IsEmpty
                ? TextTemplate.Format(TopologyText.SomeDown, FormatNodes(down), snapshot.Nodes.Count - down.Length)
                : TextTemplate.Format(TopologyText.SomeDownAndUnresponsive, FormatNodes(down), FormatNodes(silent));
        }

        var hasUnknownLink = links.Any(link =>
            link is { State: TopologyLinkState.Unknown, UnresponsiveNode: null, HasUnresponsiveEndpoint: false });
        return !pending.IsEmpty ? TextTemplate.Format(TopologyText.SomePending, FormatNodes(pending))
            : hasUnknownLink ? TopologyText.SomeUnknown
            : links.Any(link => link.State == TopologyLinkState.Fresh) ? TopologyText.SomeNotContacted
            : !silent.IsEmpty ? TextTemplate.Format(TopologyText.SomeUnresponsive, FormatNodes(silent))
            : TextTemplate.Format(TopologyText.FullyConnected, snapshot.Nodes.Count);
    }
}

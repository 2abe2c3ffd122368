using DynamoKv.Web.UI.Views.Labels;

namespace DynamoKv.Web.UI.Views.Ring;

/// <summary>
/// Summarizes the ring. A heading may show only the first sentence, so they are ordered by importance: a missed or
/// lost write, the cluster's faults, the selected key's replicas, and then their copies.
/// </summary>
public static class RingSummaryText
{
    private const int MaxProblems = 3;
    private const int MaxNames = 12;
    private const int MaxKeyLength = 28;

    /// <summary>Formats the summary. Returns null if there is nothing to say or the replicas are hidden.</summary>
    public static string? Format(RingLayout scene) => Format(scene, isBrief: false);

    /// <summary>Formats the summary without details. The picture beside this summary names the key.</summary>
    public static string? FormatBrief(RingLayout scene) =>
        Format(scene, isBrief: scene.Nodes.Any(node => !node.ValueLabels.IsEmpty));

    /// <summary>Lists the first items, and counts the others.</summary>
    internal static string FormatSome<T>(ImmutableArray<T> items, int limit) => items.Length <= limit
        ? TextTemplate.FormatList(items)
        : TextTemplate.Format(RingText.ListMore, TextTemplate.FormatList(items.Take(limit)), items.Length - limit);

    private static string? Format(RingLayout scene, bool isBrief)
    {
        if (scene.Keys.FirstOrDefault(key => key.IsSelected) is not { } key)
        {
            return Join(DescribeCluster(scene, scene.Nodes));
        }

        if (key.PreferenceList.IsEmpty)
        {
            return null;
        }

        var names = TextTemplate.FormatList(key.PreferenceList.Select(id =>
            scene.Nodes.FirstOrDefault(node => node.View.Id == id)?.Rack is { } rack ? $"{id} ({rack})" : id.Value));
        if (scene.WhatIfRing is not null)
        {
            return TextTemplate.Format(RingText.LeadPreview, key.Key, names);
        }

        var lead = isBrief ? TextTemplate.Format(RingText.LeadBrief, names) : TextTemplate.Format(
            RingText.Lead, StoredValueLabel.Truncate(TextTemplate.FormatKey(key.Key), MaxKeyLength), names);
        if (scene.Nodes.All(node => node.ValueLabels.IsEmpty))
        {
            var isKnown = scene.Nodes.All(node => node.View.IsWhole);
            var wasWritten = scene.Requests.LastWrite is not null;
            return Join([
                isKnown && wasWritten ? RingText.LeadLost : null, .. DescribeCluster(scene, scene.Nodes), lead,
                isKnown && !wasWritten ? RingText.LeadNotWritten : null,
            ]);
        }

        // A running replica that the write left out is not waiting for the key.
        var writtenCount = scene.Requests.LastWrite?.Options.Replicas ?? key.PreferenceList.Length;
        var replicas = key.PreferenceList.SelectMany((id, index) => scene.Nodes.Where(node => node.View.Id == id
            && (index < writtenCount || !node.ValueLabels.IsEmpty || IsUnavailable(node)))).ToArray();
        if (isBrief)
        {
            return Join([
                scene.Requests.StaleReadNote, .. DescribeCluster(scene, scene.Nodes), lead,
                .. scene.Requests.StaleReadNote is null ? DescribeCopies(replicas) : [],
            ]);
        }

        var troubled = replicas.Where(node => DescribeReplica(node) is not null).Take(MaxProblems).ToArray();
        var hints = scene.Nodes.SelectMany(node => node.ValueLabels.Select(held => held.HintTarget).OfType<NodeId>()
            .Distinct().Select(target => TextTemplate.Format(RingText.LeadHint, node.View.Id, target)));
        var isPartial = writtenCount < key.PreferenceList.Length;
        return Join([
            scene.Requests.StaleReadNote, .. DescribeCluster(scene, [.. scene.Nodes.Except(troubled)]),
            .. troubled.Where(IsUnavailable).Select(DescribeReplica), lead,
            isPartial ? TextTemplate.Format(RingText.LeadFewerReplicas, writtenCount) : null,
            .. DescribeCopies(troubled), .. hints.Take(MaxProblems),
        ]);
    }

    private static string? Join(IEnumerable<string?> sentences) =>
        string.Join(' ', sentences.OfType<string>()) is { Length: > 0 } text ? text : null;

    private static bool IsUnavailable(NodeMark node) => node.IsAbsent && node.View.Condition != NodeCondition.Unknown;

    /// <summary>Describes the network, the given nodes that are not running, and the keys that are moving.</summary>
    private static IEnumerable<string?> DescribeCluster(RingLayout scene, ImmutableArray<NodeMark> nodes) =>
    [
        scene.Network.Description,
        .. nodes.Where(IsUnavailable).GroupBy(node => node.ConditionLabel).Select(group =>
            Describe(group, RingText.LeadUnavailable, RingText.LeadUnavailableMany, group.Key)),
        scene.Moves.Description,
    ];

    /// <summary>Describes the running replicas that lack a current version, with one sentence per problem.</summary>
    private static IEnumerable<string?> DescribeCopies(IEnumerable<NodeMark> replicas) =>
        replicas.Where(node => !IsUnavailable(node)).GroupBy(node => node.Freshness).Select(group => group.Key switch
        {
            ReplicaFreshness.Stale => Describe(group, RingText.LeadStale, RingText.LeadStaleMany),
            ReplicaFreshness.MissingSibling =>
                Describe(group, RingText.LeadMissingSibling, RingText.LeadMissingSiblingMany),
            ReplicaFreshness.NoValue =>
                Describe(group.Where(node => node.View.IsWhole), RingText.LeadMissing, RingText.LeadMissingMany),
            _ => null,
        });

    private static string? DescribeReplica(NodeMark replica) => !IsUnavailable(replica)
        ? Join(DescribeCopies([replica]))
        : TextTemplate.Format(
            replica.Freshness switch
            {
                ReplicaFreshness.NoValue => RingText.LeadUnavailable,
                ReplicaFreshness.Stale => RingText.LeadUnavailableStale,
                ReplicaFreshness.MissingSibling => RingText.LeadUnavailablePartial,
                _ => RingText.LeadUnavailableCurrent,
            },
            replica.View.Id, replica.ConditionLabel);

    private static string? Describe(IEnumerable<NodeMark> nodes, string singular, string plural, string state = "")
    {
        ImmutableArray<NodeId> names = [.. nodes.Select(node => node.View.Id)];
        return names.IsEmpty ? null
            : TextTemplate.Format(names.Length == 1 ? singular : plural, FormatSome(names, MaxNames), state);
    }
}

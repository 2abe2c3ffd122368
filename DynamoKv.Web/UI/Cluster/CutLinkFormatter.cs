using DynamoKv.Web.UI.Player.Health;

namespace DynamoKv.Web.UI.Cluster;

/// <summary>Describes cut links by their sides, such as "A and B cannot reach C, D and E".</summary>
internal static class CutLinkFormatter
{
    private const int MaxClauses = 3;

    public static string Format(IEnumerable<LinkBarrier> barriers, bool isOngoing)
    {
        var template = isOngoing ? DashboardText.CannotReach : DashboardText.CouldNotReach;
        var clauses = FindSides(barriers)
            .Select(cut => TextTemplate.Format(
                template, NodeNameList.Format(cut.Senders), NodeNameList.Format(cut.Receivers)))
            .Take(MaxClauses + 1).ToArray();
        var text = string.Join("; ", clauses.Take(MaxClauses));
        return clauses.Length > MaxClauses ? TextTemplate.Format(DashboardText.AmongOtherCuts, text) : text;
    }

    /// <summary>Groups the nodes that miss the same peers, smallest group first. A two-way cut appears once.</summary>
    private static IEnumerable<LinkBarrier> FindSides(IEnumerable<LinkBarrier> barriers)
    {
        var links =
            from barrier in barriers
            from sender in barrier.Senders
            from receiver in barrier.Receivers
            select (Sender: sender, Receiver: receiver);
        var blocked = links.Distinct().ToLookup(link => link.Sender, link => link.Receiver);
        var sides = blocked.GroupBy(receivers => string.Join(',', receivers.Order()), receivers => receivers.Key);
        HashSet<NodeId> described = [];
        foreach (var side in sides.OrderBy(nodes => (nodes.Count(), nodes.Min())))
        {
            var knownInReverse = described.Where(peer => side.All(node => blocked[peer].Contains(node)));
            ImmutableArray<NodeId> farSide = [.. blocked[side.First()].Except(knownInReverse)];
            described.UnionWith(side);
            if (!farSide.IsEmpty)
            {
                yield return new LinkBarrier([.. side], farSide);
            }
        }
    }
}

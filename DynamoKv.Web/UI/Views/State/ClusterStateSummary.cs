namespace DynamoKv.Web.UI.Views.State;

/// <summary>Summarizes which nodes are not up and which keys are stale, missing or in conflict.</summary>
public static class ClusterStateSummary
{
    private const int MaxSentences = 4;

    public static string Build(ClusterSnapshot snapshot, ImmutableArray<KeyReplicaComparison> keys)
    {
        var nodes = snapshot.Nodes.Values.ToArray();
        var unavailable = nodes.Where(node => node.Condition != NodeCondition.Up).GroupBy(NodeConditionFormatter.GetLabel, node => node.Id)
            .Select(group => TextTemplate.Format(group.Count() > 1 ? StateText.LeadAre : StateText.LeadIs, TextTemplate.FormatList(group), group.Key));
        string[] problems =
        [
            .. unavailable,
            .. nodes.SelectMany(node => FormatKeySentence(StateText.LeadStale, node.Id, keys.Where(key => key.IsStale(node.Id)))),
            .. nodes.SelectMany(node => FormatKeySentence(StateText.LeadMissing, node.Id, keys.Where(key => key.IsMissing(node.Id)))),
            .. keys.Where(key => key.ConcurrentVersionCount > 1).Select(key => TextTemplate.Format(StateText.LeadVersions, key.Key, key.ConcurrentVersionCount)),
        ];
        return problems.Length == 0
            ? TextTemplate.Format(StateText.LeadHealthy, nodes.Length)
            : string.Join(' ', problems.Take(MaxSentences)) + (problems.Length > MaxSentences ? " …" : "");
    }

    private static string[] FormatKeySentence(string template, NodeId node, IEnumerable<KeyReplicaComparison> keys)
    {
        Key[] names = [.. keys.Select(key => key.Key)];
        return names.Length == 0 ? [] : [TextTemplate.Format(template, node, TextTemplate.FormatList(names))];
    }
}

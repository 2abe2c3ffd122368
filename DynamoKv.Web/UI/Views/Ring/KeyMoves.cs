using DynamoKv.Web.UI.Views.Labels;

namespace DynamoKv.Web.UI.Views.Ring;

/// <summary>The keys that gain a replica in the membership change that is in progress.</summary>
/// <param name="Keys">Each key with its outgoing and incoming replicas. The selected key is first.</param>
/// <param name="IsComplete">False if a real cluster holds more keys than the snapshot contains.</param>
internal sealed record KeyMoves(
    ImmutableArray<(Key Key, ImmutableArray<NodeId> From, ImmutableArray<NodeId> To)> Keys, bool IsComplete)
{
    private const int MaxKeyNames = 2;
    private const int MaxKeyLength = 16;
    private const int MaxTargets = 4;

    public static KeyMoves None { get; } = new([], IsComplete: true);

    /// <summary>Says which keys are moving, and where. Null if none is.</summary>
    public string? Description => Keys.IsEmpty ? null : TextTemplate.Format(
        IsComplete ? RingText.LeadMoving : RingText.LeadMovingKnown,
        RingSummaryText.FormatSome([.. Keys.SelectMany(move => move.To).Distinct().Order()], MaxTargets),
        RingSummaryText.FormatSome(
            [.. Keys.Select(move => StoredValueLabel.Truncate(TextTemplate.FormatKey(move.Key), MaxKeyLength))],
            MaxKeyNames));

    public static KeyMoves Create(
        Placement placement, ClusterSnapshot snapshot, IEnumerable<Key> keys, Key? selected, int replicationFactor)
    {
        var moves =
            from key in keys
            let replicas = placement.GroupOf(RingPosition.OfKey(key), replicationFactor)
            let targets = replicas.Next.RemoveRange(replicas.Primaries)
            where !targets.IsEmpty
            orderby key != selected
            select (key, replicas.Primaries.RemoveRange(replicas.Next), targets);
        return placement.Next is null ? None : new([.. moves], snapshot.Nodes.Values.All(node => node.IsWhole));
    }

    /// <summary>Returns the wordings of what a node gains or gives up, longest first, or none.</summary>
    public string[] Describe(NodeId node)
    {
        string Count(int count) =>
            IsComplete ? NodeConditionFormatter.FormatKeyCount(count) : RingText.CardSomeKeys;
        if (Keys.Count(move => move.To.Contains(node)) is > 0 and var gained)
        {
            return [TextTemplate.Format(RingText.CardGets, Count(gained))];
        }

        var given = Keys.RemoveAll(move => !move.From.Contains(node));
        var targets = TextTemplate.FormatList(given.SelectMany(move => move.To).Distinct().Order());
        return given.IsEmpty ? [] :
        [
            TextTemplate.Format(RingText.CardGivesTo, Count(given.Length), targets),
            TextTemplate.Format(RingText.CardKeysTo, Count(given.Length), targets),
            TextTemplate.Format(RingText.CardGives, Count(given.Length)),
        ];
    }
}

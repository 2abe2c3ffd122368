namespace DynamoKv.Engine.Membership;

/// <summary>The leaving members whose data a commit may give up, because the reviewed plan said so.</summary>
/// <remarks>It is not part of the plan's ID.</remarks>
/// <param name="Members">The members, sorted by node ID.</param>
internal sealed record PlanConsent(ImmutableArray<NodeId> Members)
{
    public static PlanConsent None { get; } = new([]);

    public static PlanConsent Of(IEnumerable<NodeId> members) => new([.. members.Distinct().Order()]);

    /// <summary>Parses node names that are separated by commas. Returns null if a name is invalid.</summary>
    public static PlanConsent? Parse(string text)
    {
        var names = text.Split(',');
        return Array.TrueForAll(names, NodeId.IsValid) ? Of(names.Select(name => new NodeId(name))) : null;
    }

    public bool Equals(PlanConsent? other) => other is not null && Members.SequenceEqual(other.Members);

    public override int GetHashCode() => Members.Length;

    public override string ToString() => string.Join(',', Members);
}

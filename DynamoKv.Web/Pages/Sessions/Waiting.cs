namespace DynamoKv.Web.Sessions;

/// <summary>Something that is not over, and for whom it waits.</summary>
/// <param name="What">"a change of the members", "hints", "reaping", "the filling of node-1".</param>
/// <param name="For">Whom it waits for.</param>
/// <param name="Since">Since when.</param>
public sealed record Waiting(string What, ImmutableArray<NodeId> For, Instant Since)
{
    /// <summary>A change of the members, or of N, R and W.</summary>
    public const string Change = "a change of the members";

    /// <summary>Copies kept for somebody.</summary>
    public const string Hints = "hints";

    /// <summary>The removal of tombstones.</summary>
    public const string Reaping = "reaping";

    /// <summary>All that waits, as one member sees it.</summary>
    public static IReadOnlyList<Waiting> Of(NodeSnapshot said)
    {
        ArgumentNullException.ThrowIfNull(said);
        var all = new List<Waiting>();
        var membership = said.Membership;
        if (!membership.WaitingFor.IsDefaultOrEmpty)
        {
            var begun = membership.Members.Where(member => member.Record.Phase is MemberPhase.Joining or MemberPhase.Leaving)
                .Select(member => member.Record.ChangedAt).Append(membership.Numbers is { IsChanging: true } numbers ? numbers.ChangedAt : Instant.Zero).Max();
            all.Add(new Waiting(Change, SilentOrAll(said, membership.WaitingFor), begun));
        }

        if (FillingOf(said) is { } filling)
        {
            all.Add(filling);
        }

        all.AddRange(said.Handoff.Targets.Where(kept => !kept.IsReachable).Select(kept => new Waiting(Hints, [kept.Target], kept.Oldest)));
        if (said.Reaping is { } reaping)
        {
            all.Add(new Waiting(Reaping, reaping.Nodes, reaping.Since));
        }

        return all;
    }

    /// <summary>That a member whose disk began empty does not have all its keys yet; null: it has.</summary>
    public static Waiting? FillingOf(NodeSnapshot said)
    {
        ArgumentNullException.ThrowIfNull(said);
        return said.AntiEntropy is { FilledFrom: [_, ..] sources }
            ? new Waiting($"the filling of {said.Self}", SilentOrAll(said, sources), said.LifeBegan)
            : null;
    }

    // Where one is silent, those who work only wait for him, too.
    private static ImmutableArray<NodeId> SilentOrAll(NodeSnapshot said, ImmutableArray<NodeId> nodes) =>
        nodes.RemoveAll(node => said.Membership.Members.Any(member => member.Record.Id == node && member.Status == PeerStatus.Up)) is [_, ..] silent
            ? silent
            : nodes;
}

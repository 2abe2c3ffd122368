// The layout shared by the ring diagram and its table view.
using DynamoKv.Web.UI.Views.Labels;
using DynamoKv.Web.UI.Views.Tracing;

namespace DynamoKv.Web.UI.Views.Ring;

/// <summary>A key in the ring diagram.</summary>
/// <param name="Holders">The nodes that have the key on disk, ordered by name.</param>
/// <param name="MaxVersionCount">The largest number of versions on any one node.</param>
public sealed record KeyMark(
    Key Key,
    RingPosition Position,
    ImmutableArray<NodeId> PreferenceList,
    ImmutableArray<NodeId> Holders,
    int MaxVersionCount,
    bool IsSelected)
{
    /// <summary>The key's preference list after the pending membership change, if any.</summary>
    public ImmutableArray<NodeId> NextPreferenceList { get; init; } = PreferenceList;

    /// <summary>True if the pending membership change alters the key's preference list.</summary>
    public bool IsMoving => !NextPreferenceList.SequenceEqual(PreferenceList);

    public string Description => PreferenceList.IsEmpty
        ? TextTemplate.FormatKey(Key)
        : TextTemplate.Format(RunPageText.KeyDotLabel, Key, string.Join(" → ", PreferenceList))
            + (IsMoving ? ". " + TextTemplate.Format(RingText.MovesTo, string.Join(" → ", NextPreferenceList)) : "");
}

/// <summary>A joining member that has not reported any state yet.</summary>
public readonly record struct PendingMemberMark(NodeId Id, NodeStyle Style, double NextShare);

/// <summary>A token (virtual node) in the ring diagram.</summary>
public readonly record struct TokenMark(Token Token, NodeStyle Style);

/// <summary>The immutable layout shared by the ring diagram and its table view.</summary>
/// <param name="Nodes">All nodes, ordered by name.</param>
/// <param name="Keys">The first <see cref="MaxKeys"/> keys in ordinal order, plus the selected key.</param>
public sealed record RingLayout(ImmutableArray<NodeMark> Nodes, ImmutableArray<KeyMark> Keys, int KeyCount)
{
    /// <summary>The clients and the quorum of the recent requests for the selected key.</summary>
    public RingRequests Requests { get; init; } = RingRequests.None;

    /// <summary>False to draw only the nodes, without the ring, its tokens and its keys.</summary>
    public bool HasRing { get; private init; } = true;

    /// <summary>The what-if ring that this layout shows, or null if it shows the cluster's actual ring.</summary>
    public HashRing? WhatIfRing { get; init; }

    /// <summary>The ring after the pending membership change, or null if no change is pending.</summary>
    public HashRing? PendingRing { get; init; }

    /// <summary>The members that exist only in the pending ring, ordered by name.</summary>
    public ImmutableArray<PendingMemberMark> PendingMembers { get; init; } = [];

    /// <summary>The tokens that the table lists. Empty if there are too many.</summary>
    public ImmutableArray<TokenMark> Tokens { get; init; } = [];

    /// <summary>The clockwise steps that find the selected key's replicas. Empty if no key is selected.</summary>
    public ImmutableArray<WalkStep> Walk { get; init; } = [];

    /// <summary>The source and target of each active transfer, as reported by the nodes.</summary>
    public ImmutableArray<(NodeId Source, NodeId Target)> Transfers { get; init; } = [];

    /// <summary>True to leave out ranks, tokens, contexts, quorums and hints, which newcomers do not know.</summary>
    internal bool IsSimplified { get; private init; }

    /// <summary>True to number the replicas. A simplified layout does so only if it is given a walk.</summary>
    internal bool HasRanks => !IsSimplified || !Walk.IsEmpty;

    internal RingNetwork Network { get; private init; } = RingNetwork.Connected;

    /// <summary>What the current lesson step names, or null outside a lesson.</summary>
    internal StageSubject? Subject { get; private init; }

    /// <summary>The nodes of the snapshot that the picture leaves out.</summary>
    internal ImmutableArray<NodeMark> OmittedNodes { get; private init; } = [];

    /// <summary>The copy between two nodes that is drawn in place of a request, or null.</summary>
    internal ReplicaCopy? Copy { get; init; }

    /// <summary>True to draw only the client of the shown request. The table also lists earlier clients.</summary>
    internal bool ShowsOneClient { get; init; }

    /// <summary>True on a lecture's slide.</summary>
    internal bool IsSlide { get; private init; }

    internal bool IsPartitionedSlide => IsSlide && !Network.Sides.IsEmpty;

    /// <summary>The clients of a lecture. They stay in the left and the right half of every slide, in turn.</summary>
    internal ImmutableArray<string> SlideClients { get; private init; } = [];

    internal KeyMoves Moves { get; init; } = KeyMoves.None;

    /// <summary>True if there are so many nodes that the replicas would be lost among them.</summary>
    internal bool IsCrowded => Nodes.Length > MaxUncrowdedNodes;

    /// <summary>True if there are so many nodes that each is drawn as a dot.</summary>
    public bool DrawsNodesAsDots => Nodes.Length > MaxDiscNodes;

    public const int MaxDiscNodes = 60;

    public const int MaxKeys = 100;

    private const int MaxUncrowdedNodes = 20;

    /// <summary>Returns a simplified layout for beginners, with one key and no advanced markers.</summary>
    public RingLayout Simplify(Key key) => this with
    {
        IsSimplified = true,
        Keys = [.. Keys.Where(mark => mark.Key == key)],
        Nodes = [.. Nodes.Select(node => node with { Hints = [], TagLines = [] })],
        Walk = [],
        Moves = KeyMoves.None,
        Requests = Requests with
        {
            Clients = [.. Requests.Clients.Where(client => client.IsLatest || client.Entry is null)
                .Select(client => client.HasFailed ? client with { Response = RingText.ResponseFailed } : client)],
        },
    };

    /// <summary>Returns a layout for a slide, without the notes that a lecture may not have explained.</summary>
    internal RingLayout ForSlide(IEnumerable<string> clients) => this with
    {
        IsSlide = true,
        SlideClients = [.. clients.Distinct().Order(StringComparer.Ordinal)],
        Nodes = [.. Nodes.Select(node => node with
        {
            TagLines = [],
            Freshness = node.Freshness == ReplicaFreshness.MissingSibling ? ReplicaFreshness.Current : node.Freshness,
        })],
    };

    /// <summary>Returns a layout that shows what the nodes hold, but names no replicas and no quorum.</summary>
    internal RingLayout WithoutReplicas() => this with
    {
        Keys = [.. Keys.Select(mark => mark with { PreferenceList = [], NextPreferenceList = [] })],
        Nodes = [.. Nodes.Select(node => node with { PreferenceRank = null })],
        Walk = [],
        Requests = Requests with { Quorum = null },
    };

    /// <summary>Returns a layout that hides a key's replicas while a lesson asks the user to predict them.</summary>
    public RingLayout HideReplicasOf(Key key) => this with
    {
        Keys = [.. Keys.Select(mark => mark.Key == key ? mark with { PreferenceList = [], NextPreferenceList = [] } : mark)],
        Nodes = [.. Nodes.Select(node =>
            node with { PreferenceRank = null, ValueLabels = [], Freshness = ReplicaFreshness.NoValue })],
        Walk = [],
        Requests = RingRequests.None,
    };

    /// <summary>Returns a layout that marks every named key, but not its replicas, and omits unrelated tags.</summary>
    internal RingLayout Highlight(StageSubject subject, ClusterSnapshot snapshot) => this with
    {
        Subject = subject,
        Nodes = subject.HasSuspicions ? Nodes : [.. Nodes.Select(node => node with { TagLines = [] })],
        Keys = [.. Keys, .. subject.Keys.Except(Keys.Select(mark => mark.Key)).Order().Select(key =>
        {
            var holders = snapshot.Nodes.Values.Where(node => node.Rows.ContainsKey(key)).ToArray();
            var versions = holders.Select(node => node.Rows[key].Siblings.Length).DefaultIfEmpty().Max();
            return new KeyMark(key, RingPosition.OfKey(key), [], [.. holders.Select(node => node.Id)], versions, false);
        })],
    };

    /// <summary>Returns a layout without the nodes that have left the ring, except for the relevant ones.</summary>
    internal RingLayout WithoutDepartedNodes(Func<NodeMark, bool> isRelevant)
    {
        ImmutableArray<NodeMark> omitted = [.. Nodes.Where(node => node.HasDeparted && !isRelevant(node))];
        return this with { Nodes = Nodes.RemoveRange(omitted), OmittedNodes = omitted };
    }

    /// <summary>Returns true if the ring has so few tokens that each is labeled with its node.</summary>
    internal bool NamesTokensOf(HashRing ring) => ring.Tokens.Length <= Nodes.Length;

    /// <summary>Returns a layout for lessons that have not introduced consistent hashing yet.</summary>
    public RingLayout WithoutRing() => this with
    {
        HasRing = false,
        Nodes = [.. Nodes.Select(node => node with { PreferenceRank = null })],
        Tokens = [],
        Walk = [],
    };

    public NodeStyle GetStyle(NodeId node) =>
        Nodes.Concat(OmittedNodes).FirstOrDefault(mark => mark.View.Id == node)?.Style
        ?? PendingMembers.FirstOrDefault(member => member.Id == node).Style;

    /// <summary>Creates the layout of a snapshot.</summary>
    /// <param name="selected">The key whose preference list is shown, or null.</param>
    public static RingLayout Create(
        HashRing ring, ClusterSnapshot snapshot, Key? selected, int replicationFactor, VersionMode mode = VersionMode.Dotted) =>
        Create(new Placement(ring, Next: null, Epoch: 0), snapshot, selected, replicationFactor, mode);

    public static RingLayout Create(
        Placement placement, ClusterSnapshot snapshot, Key? selected, int replicationFactor, VersionMode mode = VersionMode.Dotted)
    {
        var ring = placement.Current;
        var all = GetHoldersByKey(snapshot);
        var keys = all
            .Where((pair, index) => index < MaxKeys || pair.Key == selected)
            .Select(pair => CreateKeyMark(placement, pair.Key, pair.Value, snapshot, replicationFactor, pair.Key == selected))
            .ToImmutableArray();
        var preferenceList = selected is { } key ? ring.PreferenceListOf(key, replicationFactor) : [];
        if (selected is { } wanted && !all.ContainsKey(wanted))
        {
            // A key has a ring position even if no node stores it yet.
            keys = keys.Add(CreateKeyMark(placement, wanted, [], snapshot, replicationFactor, isSelected: true));
        }

        var held = selected is { } selectedKey ? StoredValueLabels.Collect(snapshot, selectedKey, mode) : ImmutableDictionary<NodeId, ImmutableArray<StoredValueLabel>>.Empty;
        var nodes = CreateNodeMarks(placement, snapshot, preferenceList, held);
        return new RingLayout(nodes, keys, all.Count)
        {
            Network = RingNetwork.Create(snapshot, placement),
            Moves = KeyMoves.Create(placement, snapshot, all.Keys, selected, replicationFactor),
            PendingRing = placement.Next,
            PendingMembers = placement.Next is { } next ? CreatePendingMemberMarks(next, snapshot) : [],
            Tokens = CreateTokenMarks(ring, nodes),
            Walk = selected is { } walked ? RingSteps.Of(ring, RingPosition.OfKey(walked), replicationFactor) : [],
        };
    }

    private static SortedDictionary<Key, List<NodeId>> GetHoldersByKey(ClusterSnapshot snapshot)
    {
        var holders = new SortedDictionary<Key, List<NodeId>>();
        foreach (var node in snapshot.Nodes.Values)
        {
            foreach (var key in node.Rows.Keys)
            {
                if (!holders.TryGetValue(key, out var list))
                {
                    holders.Add(key, list = []);
                }

                list.Add(node.Id);
            }
        }

        return holders;
    }

    private static KeyMark CreateKeyMark(
        Placement placement, Key key, List<NodeId> holders, ClusterSnapshot snapshot, int replicationFactor, bool isSelected)
    {
        var position = RingPosition.OfKey(key);
        var group = placement.GroupOf(position, replicationFactor);
        var versions = holders.Select(node => snapshot.Nodes[node].Rows[key].Siblings.Length).DefaultIfEmpty(0).Max();
        return new KeyMark(key, position, group.Primaries, [.. holders], versions, isSelected)
        {
            NextPreferenceList = group.Next,
        };
    }

    private static ImmutableArray<NodeMark> CreateNodeMarks(
        Placement placement, ClusterSnapshot snapshot, ImmutableArray<NodeId> preferenceList, ImmutableDictionary<NodeId, ImmutableArray<StoredValueLabel>> held)
    {
        var facts = RingDisplayData.GetOrCreate(placement.Current);
        var next = placement.Next is { } planned ? RingDisplayData.GetOrCreate(planned) : null;
        var hasBarriers = snapshot.Faults.Values.Any(fault => !fault.Barriers.IsEmpty);
        bool HasDeparted(NodeId node) => DepartedNodes.Contains(node, placement);
        return [.. snapshot.Nodes.Values.Select(view => new NodeMark(
            view,
            NodeStyle.ForNode(view),
            facts.TokenCounts.GetValueOrDefault(view.Id),
            facts.OwnershipShares.GetValueOrDefault(view.Id),
            preferenceList.IndexOf(view.Id) is >= 0 and var place ? place + 1 : null)
        {
            MemberStatus = facts.TokenCounts.ContainsKey(view.Id) && next is null ? RingMemberStatus.Member : RingMemberStatuses.FromPlacement(placement, view.Id),
            IsOutOfBalance = facts.IsOutOfBalance(view.Id),
            NextShare = next?.OwnershipShares.GetValueOrDefault(view.Id),
            ValueLabels = held.GetValueOrDefault(view.Id, []),
            Freshness = StoredValueLabels.GetFreshness(held, view.Id),
            HasDeparted = HasDeparted(view.Id),
            TagLines = HasDeparted(view.Id) ? [] : NodeTag.GetLines(view.Id, snapshot),
            Faults = HasDeparted(view.Id) ? [] : NodeTag.GetFaults(view.Id, snapshot),
            Rack = facts.Racks.GetValueOrDefault(view.Id) ?? next?.Racks.GetValueOrDefault(view.Id),
            BlockedSenders = hasBarriers ? [.. snapshot.Nodes.Keys.Where(other => snapshot.IsCut(other, view.Id))] : [],
        })];
    }

    private static ImmutableArray<PendingMemberMark> CreatePendingMemberMarks(HashRing next, ClusterSnapshot snapshot)
    {
        var shares = RingDisplayData.GetOrCreate(next).OwnershipShares;
        return [.. next.Members.Where(member => !snapshot.Nodes.ContainsKey(member.Id)).Select((member, index) =>
            new PendingMemberMark(member.Id, new NodeStyle(snapshot.Nodes.Count + index), shares.GetValueOrDefault(member.Id)))];
    }

    public static ImmutableArray<TokenMark> CreateTokenMarks(HashRing ring, ImmutableArray<NodeMark> nodes)
    {
        if (RingDisplayData.GetOrCreate(ring).Detail != RingDetail.Tokens)
        {
            return [];
        }

        var styles = nodes.ToDictionary(node => node.View.Id, node => node.Style);
        return [.. ring.Tokens.Where(token => styles.ContainsKey(token.Node))
            .Select(token => new TokenMark(token, styles[token.Node]))];
    }
}

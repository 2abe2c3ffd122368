using DynamoKv.Web.Components.Ring;

namespace DynamoKv.Web.Components.States;

/// <summary>A key with what each node holds of it, so that the nodes can be compared.</summary>
/// <param name="Key">The key.</param>
/// <param name="Homes">The nodes that it belongs on; empty: of a real cluster it is not known what a node lacks.</param>
/// <param name="Held">What each node holds of it, hints last; who has nothing is left out.</param>
public sealed record ComparedKey(
    Key Key, ImmutableArray<NodeId> Homes, ImmutableDictionary<NodeId, ImmutableArray<HeldValue>> Held)
{
    /// <summary>How many keys are compared.</summary>
    public const int MostKeys = 6;

    /// <summary>Among how many keys of each node those are looked for that differ.</summary>
    private const int MostSearched = 100;

    /// <summary>The nodes that it belongs on, of which it is not known whether they have it.</summary>
    public ImmutableArray<NodeId> Unseen { get; init; } = [];

    /// <summary>How many versions stand beside each other, of which none replaces another.</summary>
    public int Versions => Held.Values.SelectMany(held => held).Where(value => !value.IsOutdated).Select(value => value.Dot).Distinct().Count();

    /// <summary>Whether some node has a newer version, and this one has none of the newest.</summary>
    public bool IsOld(NodeId node) => HeldValues.IsOld(Held.GetValueOrDefault(node, []));

    /// <summary>Whether somebody has it, and this node, on which it belongs, has not.</summary>
    public bool IsMissing(NodeId node) => !Held.IsEmpty && Homes.Contains(node) && HeldValues.Own(Held.GetValueOrDefault(node, [])).IsEmpty;

    /// <summary>
    /// The chosen key, and some that have just changed or are not the same everywhere, filled up with others; in their
    /// order.
    /// </summary>
    /// <param name="snapshot">The cluster.</param>
    /// <param name="earlier">All nodes one step before.</param>
    /// <param name="placement">Where keys live.</param>
    /// <param name="options">How many copies there are, and how versions supersede each other.</param>
    /// <param name="chosen">The chosen key; null: none is.</param>
    public static ImmutableArray<ComparedKey> Of(
        ClusterSnapshot snapshot, IReadOnlyDictionary<NodeId, NodeView> earlier, Placement placement, NodeOptions options, Key? chosen)
    {
        ArgumentNullException.ThrowIfNull(snapshot);
        ArgumentNullException.ThrowIfNull(earlier);
        ArgumentNullException.ThrowIfNull(placement);
        ArgumentNullException.ThrowIfNull(options);
        var nodes = snapshot.Nodes;
        var isWhole = nodes.Values.All(node => node.IsWhole);
        var known = nodes.Values.SelectMany(node => node.Rows.Keys.Take(MostSearched)).Concat(chosen is { } asked ? [asked] : []);
        var shown = known.Distinct().Order()
            .OrderBy(key => key == chosen ? 0 : nodes.Keys.Any(node => HasChanged(key, node)) ? 1 : IsDivergent(key) ? 2 : 3)
            .Take(MostKeys).Order();
        return
        [
            .. shown.Select(key => new ComparedKey(key, isWhole ? HomesOf(key) : [], HeldValues.Of(snapshot, key, options.VersionMode))
            {
                Unseen = isWhole ? [] : [.. HomesOf(key).Where(node => RowOf(node, key) is null)],
            }),
        ];

        SiblingSet? RowOf(NodeId node, Key key) => nodes.GetValueOrDefault(node)?.Rows.GetValueOrDefault(key);

        bool HasChanged(Key key, NodeId node) => !Equals(RowOf(node, key), earlier.GetValueOrDefault(node)?.Rows.GetValueOrDefault(key));

        bool IsDivergent(Key key) => HomesOf(key).Select(node => RowOf(node, key)?.Digest).Distinct().Skip(1).Any();

        ImmutableArray<NodeId> HomesOf(Key key) =>
            placement.Current.PreferenceListOf(key, options.Quorum.N);
    }
}

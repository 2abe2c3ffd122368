// The copies of a key that the nodes store, and how they compare.
using DynamoKv.Engine.Projections.Graphs;
using DynamoKv.Web.Sessions.Queries;
using DynamoKv.Web.UI.Player.Health;
using DynamoKv.Web.UI.Views.Labels;

namespace DynamoKv.Web.UI.Cluster.Keys;

/// <summary>How a node's copy of a key compares with all known copies.</summary>
internal enum KeyCopyState { Current, Stale, Corrupt, Unknown, Hint, Extra }

/// <summary>A node's row for a key, or one of its hints.</summary>
internal sealed record KeyCopy(NodeId Node, MemberHealth Health, KeyCopyState State, SiblingSet Versions)
{
    public NodeId? HintTarget { get; init; }
}

/// <summary>
/// The copies of a key at one time. They are read from the nodes' storage, because a get would repair the replicas and
/// become part of a simulated run.
/// </summary>
public sealed class KeyReplicas
{
    private KeyReplicas(Key key) => Key = key;

    public Key Key { get; }

    /// <summary>The merged versions on the nodes that are serving requests, as in the key list.</summary>
    public SiblingSet Versions { get; private init; } = SiblingSet.Empty;

    public bool IsCorrupt => Copies.Any(copy => copy.State == KeyCopyState.Corrupt);

    /// <summary>The merge of all copies. In a simulation, it includes the disks of nodes that are down.</summary>
    internal SiblingSet Newest { get; private init; } = SiblingSet.Empty;

    /// <summary>The primary replicas in preference order, followed by the other nodes that store the key.</summary>
    internal ImmutableArray<KeyCopy> Copies { get; private init; } = [];

    /// <summary>The numbers that clocks show, which are the Lab's.</summary>
    internal WriteNumbering Numbering { get; private init; } = WriteNumbering.Raw;

    public static async Task<KeyReplicas> ReadAsync(IClusterSession session, Key key, CancellationToken cancellation)
    {
        var (head, rows, now) = (session.Current.Head, session.Rows, session.Now);
        var sources = new ScanCoverage(session, head).Sources;
        var rules = VersionRules.For(session.Options.VersionMode);
        var primaries = session.Ring.PreferenceListOf(key, session.Ring.Members.Length)
            .Take(session.Options.Quorum.N).ToList();
        var answers = await Task.WhenAll(primaries.Union(head.Nodes.Keys).Select(ReadNodeAsync));
        var newest = Merge(answers.Select(answer => answer.Stored), rules);
        var served = Merge(answers.Where(one => sources.Contains(one.Node)).Select(one => one.Stored), rules);
        var health = GetHealth(session, head);
        return new KeyReplicas(key)
        {
            Versions = served.AsOf(now),
            Newest = newest,
            Numbering = WriteNumberIndex.Get(session, key),
            Copies = [.. answers.SelectMany(answer => ListCopies(answer.Node, answer.Stored))],
        };

        async Task<(NodeId Node, NodeKeyState? Stored)> ReadNodeAsync(NodeId node) =>
            (node, head.Nodes.ContainsKey(node) ? await rows.GetKeyStateAsync(node, key, cancellation) : null);

        IEnumerable<KeyCopy> ListCopies(NodeId node, NodeKeyState? stored)
        {
            var member = health.GetValueOrDefault(node) ?? new(HealthLevel.Warning, HealthText.StateUnknown);
            if (Classify(stored, newest, primaries.Contains(node)) is { } state)
            {
                yield return new(node, member, state, stored?.Versions.AsOf(now) ?? SiblingSet.Empty);
            }

            foreach (var hint in stored?.Hints ?? [])
            {
                yield return new(node, member, KeyCopyState.Hint, hint.Versions.AsOf(now)) { HintTarget = hint.Target };
            }
        }
    }

    public bool IsCurrent(Sibling version) => Newest.Siblings.Any(newest => newest.Dot == version.Dot);

    /// <summary>Returns null for a node that neither stores the key nor should.</summary>
    private static KeyCopyState? Classify(NodeKeyState? stored, SiblingSet newest, bool isPrimary) => stored switch
    {
        { IsCorrupt: true } => KeyCopyState.Corrupt,
        { Versions.IsEmpty: false } when !isPrimary => KeyCopyState.Extra,
        _ when !isPrimary => null,
        null => KeyCopyState.Unknown,
        _ => stored.Versions.Equals(newest) ? KeyCopyState.Current : KeyCopyState.Stale,
    };

    private static SiblingSet Merge(IEnumerable<NodeKeyState?> states, VersionRules rules) => states
        .OfType<NodeKeyState>()
        .SelectMany(stored => stored.Hints.Select(hint => hint.Versions).Prepend(stored.Versions))
        .Aggregate(SiblingSet.Empty, rules.Merge);

    /// <summary>Returns the overview's node states. A recording has only its log, and no nodes to ask.</summary>
    private static Dictionary<NodeId, MemberHealth> GetHealth(IClusterSession session, ClusterSnapshot head) =>
        session.Restrictions.ReadsDisabledReason is null
            ? DashboardNode.List(session, head).ToDictionary(node => node.View.Id, node => node.Health)
            : head.Nodes.Values.ToDictionary(node => node.Id, node => MemberHealth.Of(node, null, isMember: true));
}

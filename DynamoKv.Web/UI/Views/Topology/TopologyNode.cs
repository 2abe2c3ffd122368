using DynamoKv.Web.UI.Shared.Board;
using DynamoKv.Web.UI.Views.Labels;

namespace DynamoKv.Web.UI.Views.Topology;

/// <summary>The position and display state of a node in the topology view.</summary>
public sealed record TopologyNode(NodeId Node) : BoardItem(Node.Value, 0, 0, 0, 0)
{
    public NodeStyle Style { get; init; }

    public NodeCondition Condition { get; init; }

    public string StatusText { get; init; } = "";

    /// <summary>The node's side of the partition, such as "on side 1".</summary>
    public string SideText { get; init; } = "";

    public bool IsSelected { get; init; }

    /// <summary>True if the current lesson step names the node.</summary>
    public bool IsNamed { get; init; }

    /// <summary>Says which peers mark a named node as down, or null if none do.</summary>
    public string? Suspicion { get; init; }

    /// <summary>What the node is to the shown key, such as "replica". Empty if it has no role.</summary>
    public string Role { get; init; } = "";

    /// <summary>The node's versions of the shown key.</summary>
    public ImmutableArray<StoredValueLabel> Values { get; init; } = [];

    /// <summary>The node's rack (failure domain), or null if unknown.</summary>
    public string? Rack { get; init; }

    /// <summary>The name without the prefix that all nodes share, for a dot.</summary>
    internal string ShortName { get; init; } = "";

    /// <summary>The number of the node's cut links that neither a side nor a label shows.</summary>
    internal int UnlabeledCuts { get; init; }

    internal bool IsReplica { get; init; }

    internal bool IsJoining { get; init; }

    /// <summary>The status, followed by whether the node is joining and which peers mark it as down.</summary>
    internal string FullStatusText => StatusText + (IsJoining ? ", " + MemberStatusText.Joining : "")
        + (Suspicion is null ? "" : ", " + Suspicion);

    /// <summary>True if the node has not reported yet, which does not mean that it is down.</summary>
    internal bool IsUnasked { get; init; }

    internal bool IsAbsent => Condition is not (NodeCondition.Up or NodeCondition.Paused) && !IsUnasked;

    internal bool IsInvolved => Role.Length > 0 || !Values.IsEmpty;

    internal bool IsDot => Height < TopologyLayout.CardHeight;

    /// <summary>Returns one node per member, without a position.</summary>
    internal static TopologyNode[] CreateAll(ViewContext context, ClusterSnapshot snapshot, TopologyNetwork network)
    {
        var key = context.Selection.IsKeyHiddenForPrediction ? null : context.Key;
        var values = key is null ? null
            : StoredValueLabels.Collect(snapshot, key.Value, context.Options.VersionMode);
        var replicas = key is null ? [] : context.GetPreferenceList(key.Value);
        var placement = context.Session.PlacementAt(context.Cursor);
        var prefix = GetCommonPrefixLength([.. snapshot.Nodes.Keys.Select(node => node.Value)]);
        return [.. snapshot.Nodes.Values.Where(view => network.Model.GetSide(view.Id) is not null).Select(view =>
        {
            var held = values?.GetValueOrDefault(view.Id, []) ?? [];
            var target = held.Select(value => value.HintTarget).FirstOrDefault(found => found is not null);
            var isNamed = context.Stage?.Subject?.Nodes.Contains(view.Id) == true;
            var isJoining = placement.Next?.HasMember(view.Id) == true && !placement.Current.HasMember(view.Id);
            return new TopologyNode(view.Id)
            {
                Style = NodeStyle.ForNode(view),
                Condition = NodeConditionFormatter.IsStarting(view) ? NodeCondition.Up : view.Condition,
                IsUnasked = NodeConditionFormatter.IsAwaitingFirstStatus(view),
                StatusText = NodeConditionFormatter.GetLabel(view),
                SideText = TextTemplate.Format(TopologyText.OnSide, network.Model.GetSide(view.Id)!.Number),
                IsSelected = context.Selection.Node == view.Id,
                IsNamed = isNamed,
                Suspicion = isNamed && context.Stage!.Subject!.HasSuspicions
                    ? DescribeSuspicion(snapshot, view.Id) : null,
                IsReplica = replicas.Contains(view.Id),
                IsJoining = isJoining,
                Role = isJoining ? MemberStatusText.Joining
                    : replicas.Contains(view.Id) ? FlowText.RoleReplica
                    : target is null ? "" : TextTemplate.Format(RingText.ValueLabelHintLine, target),
                Values = held,
                Rack = network.RackByNode.GetValueOrDefault(view.Id),
                ShortName = Shorten(view.Id.Value[prefix..]),
            };
        })];
    }

    /// <summary>Measures the prefix that all names share, stopping before any digit.</summary>
    private static int GetCommonPrefixLength(string[] names) => names.Select(name => Math.Min(
        name.AsSpan().CommonPrefixLength(names[0]),
        name[..^1].TakeWhile(letter => !char.IsAsciiDigit(letter)).Count())).DefaultIfEmpty().Min();

    private static string Shorten(string name) =>
        DrawingMarks.FitName(name.All(char.IsAsciiDigit) ? name.TrimStart('0').PadLeft(1, '0') : name);

    private static string? DescribeSuspicion(ClusterSnapshot snapshot, NodeId node) =>
        snapshot.Nodes.Values.Where(peer => peer.MarkedDown.Contains(node)).ToArray() switch
        {
            [] => null,
            [var peer] => TextTemplate.Format(TopologyText.MarkedDown, peer.Id),
            var peers => TextTemplate.Format(
                TopologyText.MarkedDown, TextTemplate.Format(TopologyText.Count, peers.Length)),
        };
}

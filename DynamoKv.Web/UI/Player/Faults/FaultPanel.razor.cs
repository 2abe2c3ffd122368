using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Engine.Simulation;
using DynamoKv.Web.UI.Shared.Interop;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Nodes;

namespace DynamoKv.Web.UI.Player.Faults;

/// <summary>Injects and heals node, disk and network faults.</summary>
public sealed partial class FaultPanel
{
    /// <summary>The element ID of the node selector, which is the first control.</summary>
    public const string NodeFieldId = "fault-node";

    /// <summary>The element ID of the first checkbox in the network partition selector.</summary>
    public const string PartitionFieldId = "partition-first";

    public const string NetworkFieldId = "network-delay";

    public static TimeSpan DefaultDuration { get; } = TimeSpan.FromMinutes(1);

    private static readonly TimeSpan[] DurationOptions = [TimeSpan.FromSeconds(15), DefaultDuration, TimeSpan.FromMinutes(5), TimeSpan.FromMinutes(10)];

    private readonly HashSet<NodeId> _partitionSide = [];
    private NodeView[] _nodes = [];
    private int _networkDelayMilliseconds = 100;
    private NodeId? _selectedNode;
    private NodeId? _lastPageSelection;
    private ElementReference _nodeGroup;
    private ElementReference _partitionGroup;
    private ElementReference _activeGroup;

    [Parameter, EditorRequired]
    public ClusterSnapshot Snapshot { get; set; } = null!;

    /// <summary>The run, which tells which nodes have departed. If null, every node is offered.</summary>
    [Parameter]
    public IClusterLog? Session { get; set; }

    /// <summary>The node selected on the page, or null. The panel follows this selection.</summary>
    [Parameter]
    public NodeId? Selected { get; set; }

    [Parameter]
    public EventCallback<NodeId> OnSelect { get; set; }

    [Parameter]
    public bool CanControl { get; set; } = true;

    /// <summary>The reason that the controls are disabled, or null for the default message.</summary>
    [Parameter]
    public string? ControlDisabledReason { get; set; }

    /// <summary>The reason that nodes cannot be crashed, paused or restarted, or null if they can.</summary>
    [Parameter]
    public string? LifecycleDisabledReason { get; set; }

    /// <summary>The time after which a new fault heals automatically, or null to require manual healing.</summary>
    [Parameter]
    public TimeSpan? Duration { get; set; }

    [Parameter]
    public EventCallback<TimeSpan?> DurationChanged { get; set; }

    [Parameter]
    public EventCallback<ScenarioAction> OnAction { get; set; }

    /// <summary>Restricts the available actions. Null allows all actions.</summary>
    [CascadingParameter]
    public LessonActionGate? Gate { get; set; }

    private NodeView? Node => Array.Find(_nodes, node => node.Id == _selectedNode);

    /// <summary>The nodes that are down or paused, each with the action that restarts or resumes it.</summary>
    private (NodeId Node, NodeActionOption Again)[] StoppedNodes =>
        [.. _nodes.Select(node => (node.Id, FaultActionFactory.GetRecoveryAction(node))).Where(stopped => stopped.Item2 is not null).Select(stopped => (stopped.Id, stopped.Item2!))];

    private string? SlowDiskDisabledReason => GetDisabledReason(Gate?.GetDenialReason(ActKind.Slow));

    private string SlowDiskTooltip => TextTemplate.Format(FaultText.DiskHint, Node?.Id);

    private (NodeId Node, int Index)[] PartitionCandidates => [.. _nodes.Select((node, index) => (node.Id, index))];

    private string? PartitionDisabledReason =>
        GetDisabledReason(Gate?.GetDenialReason(ActKind.Partition) ?? (_partitionSide.Count == 0 || _partitionSide.Count == _nodes.Length ? FaultText.PartitionNone : null));

    private string? SlowNetworkDisabledReason => GetDisabledReason(Gate?.GetDenialReason(ActKind.Slow) ?? (_networkDelayMilliseconds == 0 ? FaultText.NetworkNone : null));

    private string? HealDisabledReason => GetDisabledReason(Gate?.GetDenialReason(new HealAction(string.Empty)));

    private string? GetDisabledReason(string? reason) => CanControl ? reason : ControlDisabledReason ?? FaultText.NoControls;

    private string? GetLifecycleDisabledReason(NodeActionOption choice) =>
        GetDisabledReason(LifecycleDisabledReason ?? Gate?.GetDenialReason(choice.Action) ?? choice.DisabledReason);

    /// <inheritdoc/>
    protected override void OnParametersSet()
    {
        _nodes = DepartedNodes.ListRemaining(Session, Snapshot);
        _partitionSide.IntersectWith(_nodes.Select(node => node.Id));
        if (_lastPageSelection != Selected)
        {
            (_lastPageSelection, _selectedNode) = (Selected, Selected);
        }
    }

    /// <summary>Applies an action that disables or removes its button, so the button's group takes the focus.</summary>
    private Task ApplyFromAsync(ElementReference group, ScenarioAction action) => Task.WhenAll(
        SafeJsInterop.TryInvokeAsync(() => group.FocusAsync(preventScroll: true)).AsTask(),
        OnAction.InvokeAsync(action));

    private Task SelectNodeAsync(ChangeEventArgs change)
    {
        _selectedNode = NodeId.TryParse(change.Value as string, out var node) ? node : null;
        return _selectedNode is { } selected ? OnSelect.InvokeAsync(selected) : Task.CompletedTask;
    }

    private Task SelectDurationAsync(ChangeEventArgs change) =>
        DurationChanged.InvokeAsync(int.TryParse(change.Value as string, out var seconds) ? TimeSpan.FromSeconds(seconds) : DefaultDuration);

    private void SetPartitionSide(NodeId node, ChangeEventArgs change)
    {
        if (change.Value is true)
        {
            _partitionSide.Add(node);
        }
        else
        {
            _partitionSide.Remove(node);
        }
    }

    private async Task PartitionAsync()
    {
        await ApplyFromAsync(_partitionGroup, FaultActionFactory.CreatePartition(Snapshot, _partitionSide));
        _partitionSide.Clear();
    }
}

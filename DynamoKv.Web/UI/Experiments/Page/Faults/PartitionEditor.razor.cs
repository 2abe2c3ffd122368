using DynamoKv.Engine.Archive.Runs;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Planning;
using DynamoKv.Web.Sessions.Archive;
using DynamoKv.Web.UI.Experiments.Page.Setup;
using DynamoKv.Web.UI.Views;

namespace DynamoKv.Web.UI.Experiments.Page.Faults;

/// <summary>Shows the cluster with only one partition, and writes the partition that the user drags to its fault.</summary>
public sealed partial class PartitionEditor : IViewHost
{
    private const int MaxNodes = 60;

    private ScenarioFile? _shownFile;
    private ViewContext? _context;
    private string? _error;

    [Parameter, EditorRequired]
    public ExperimentDraft Draft { get; set; } = null!;

    [Parameter, EditorRequired]
    public PlannedFault Fault { get; set; } = null!;

    [Inject]
    private TimeProvider Time { get; set; } = null!;

    /// <inheritdoc/>
    public void Select(Selection selection)
    {
        _context = _context! with { Selection = selection };
        StateHasChanged();
    }

    /// <inheritdoc/>
    public void ApplyAction(ScenarioAction action)
    {
        // A move is a new partition followed by the healing of the old one, which the new one has already replaced.
        if (action is PartitionAction { Groups: var groups })
        {
            _error = Draft.ReplaceFault(Fault with { What = new PlannedAction.Partition([.. groups.Select(NodeSelector.Named)]) });
            UpdateContext();
            StateHasChanged();
        }
    }

    /// <inheritdoc/>
    public Task ApplyFaultActionAsync(ScenarioAction action)
    {
        ApplyAction(action);
        return Task.CompletedTask;
    }

    /// <inheritdoc/>
    public void Seek(long eventNumber)
    {
        // The diagram shows a single moment.
    }

    /// <inheritdoc/>
    public Task<ClientResponse?> SendRequestAsync(NodeId? via, ClientRequest request) => Task.FromResult<ClientResponse?>(null);

    /// <inheritdoc/>
    public Task<bool> SendCommandAsync(NodeId node, NodeCommand command) => Task.FromResult(false);

    /// <inheritdoc/>
    public void ToggleSpacing()
    {
        // The diagram has no time axis.
    }

    /// <inheritdoc/>
    public string GetEventUrl(long eventNumber) => "";

    /// <inheritdoc/>
    protected override void OnParametersSet() => UpdateContext();

    private void UpdateContext()
    {
        if (ReferenceEquals(_shownFile, Draft.File))
        {
            return;
        }

        var file = _shownFile = Draft.File;
        var partition = new PlannedFault(Fault.Id, new FaultStart.At(Instant.Zero), file.Faults.First(one => one.Id == Fault.Id).What);
        var preview = new ScenarioFile { Name = file.Name, Cluster = file.Cluster, Faults = [partition] };
        if (file.Cluster.Nodes.Length > MaxNodes || SimulationRun.Validate(preview.ToScenario()) is not null)
        {
            _context = null;
            return;
        }

        using var run = new SimulationRun(preview.ToScenario(), new MemoryStoreFactory());
        run.RunUntil(Instant.Zero);
        var stored = new StoredRun
        {
            Title = file.Name,
            Seed = preview.Seed,
            Engine = "",
            BegunAt = default,
            KeptAt = default,
            Interventions = 0,
            Steps = 0,
            Now = Instant.Zero,
            Events = run.Log.Count,
            LogHash = "",
        };
        var session = new RecordedSession(file.Name, stored, preview, [.. run.Log], FaultLaneText.PreviewOnly, _ => { }, Time);
        var state = new ViewerState(session.SnapshotAt(long.MaxValue), Instant.Zero, run.Log.Count, IsPlaying: false, IsHeadMoving: false, Speed: 1, [], null);
        _context = new ViewContext(session, state, _context?.Selection ?? Selection.None, this) { HasTools = true, CanSendRequests = false };
    }
}

using DynamoKv.Engine.Simulation;
using DynamoKv.Web.UI.Views;

namespace DynamoKv.Web.UI.Experiments.Runs;

/// <summary>
/// A read-only space-time diagram for one side of a run comparison. Selecting an event opens the run in the Lab.
/// </summary>
public sealed partial class ComparisonFlowPane : IViewHost
{
    private ViewContext? _context;
    private (IClusterSession Session, Instant Until) _renderedParameters;

    [Parameter, EditorRequired]
    public IClusterSession Session { get; set; } = null!;

    [Parameter, EditorRequired]
    public string Name { get; set; } = "";

    /// <summary>The simulated time at which the diagram ends.</summary>
    [Parameter]
    public Instant Until { get; set; }

    [Inject]
    private NavigationManager Navigation { get; set; } = null!;

    private ViewContext Context => _context ?? throw new InvalidOperationException("The view has not been initialized.");

    /// <inheritdoc/>
    public void Select(Selection selection)
    {
        _context = Context with { Selection = selection };
        StateHasChanged();
    }

    /// <inheritdoc/>
    public void Seek(long eventNumber) => Navigation.NavigateTo(GetEventUrl(eventNumber));

    /// <inheritdoc/>
    public void ApplyAction(ScenarioAction action)
    {
        // Actions are ignored, because this view is read-only. The view context already tells the user why.
    }

    /// <inheritdoc/>
    public Task ApplyFaultActionAsync(ScenarioAction action) => Task.CompletedTask;

    /// <inheritdoc/>
    public Task<ClientResponse?> SendRequestAsync(NodeId? via, ClientRequest request) => Task.FromResult<ClientResponse?>(null);

    /// <inheritdoc/>
    public Task<bool> SendCommandAsync(NodeId node, NodeCommand command) => Task.FromResult(false);

    /// <inheritdoc/>
    public void ToggleSpacing()
    {
        _context = Context with { UsesCausalSpacing = !Context.UsesCausalSpacing };
        StateHasChanged();
    }

    /// <inheritdoc/>
    public string GetEventUrl(long eventNumber) => TextTemplate.Format("lab/{0}?e={1}", Uri.EscapeDataString(Session.Name), eventNumber);

    /// <inheritdoc/>
    protected override void OnParametersSet()
    {
        if (_renderedParameters == (Session, Until))
        {
            return;
        }

        _renderedParameters = (Session, Until);
        var state = new ViewerState(Session.SnapshotAt(Session.EventAt(Until)), Until, Session.LastEvent, IsPlaying: false, IsHeadMoving: false, Speed: 1, [], null);
        _context = new ViewContext(Session, state, Selection.None, this)
        {
            ActionsDisabledReason = CompareText.ReadOnly,
            WritesDisabledReason = CompareText.ReadOnly,
            CommandsDisabledReason = CompareText.ReadOnly
        };
    }
}

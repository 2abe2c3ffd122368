using DynamoKv.Engine.Simulation;
using DynamoKv.Web.UI.Player.Requests;
using DynamoKv.Web.UI.Player.Runs;
using DynamoKv.Web.UI.Shared.Shortcuts;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Log;

namespace DynamoKv.Web.UI.Player.Workspace;

/// <summary>Connects views to a <see cref="RunWorkspace"/>: builds their contexts and forwards their calls.</summary>
internal sealed class WorkspaceViewHost(RunWorkspace workspace, ViewArrangement views) : IViewHost
{
    private RingFactory? _rings;

    public static WorkspaceViewHost Attach(RunWorkspace workspace, ViewArrangement views)
    {
        var (keyboard, faults, focus) = (workspace.Keyboard, workspace.Faults, workspace.Focus);
        workspace.Run.Replaced += () => views.CounterexampleVerdict = null;
        workspace.FrameLoop.Animate = views.AnimateAsync;
        workspace.BindShortcuts(focus.FocusAsync);
        keyboard.EscapePressed += views.ClearSelection;
        keyboard.Bind(ShortcutAction.ShowView, key => views.ShowOnly((ViewKind)(key[^1] - '0')));
        keyboard.Bind(ShortcutAction.AddView, key => views.Toggle((ViewKind)(key[^1] - '0')));
        keyboard.Bind(ShortcutAction.Table, views.ToggleAllTables);
        keyboard.Bind(ShortcutAction.Spacing, views.ToggleSpacing);
        BindMessageFault(ShortcutAction.DropMessage, id => new DropMessageAction(id));
        BindMessageFault(ShortcutAction.DelayMessage, id => new DelayMessageAction(id, DelayMessageAction.UsualDelay));
        BindMessageFault(ShortcutAction.DuplicateMessage, id => new DuplicateMessageAction(id));
        keyboard.Bind(ShortcutAction.Search, async _ =>
        {
            if (!views.VisibleViews.Contains(ViewKind.Log) || !await focus.FocusAsync(LogView.SearchFieldId))
            {
                await focus.FocusAsync(RequestPanel.KeyFieldId);
            }
        });
        return new WorkspaceViewHost(workspace, views);

        void BindMessageFault(ShortcutAction shortcut, Func<long, ScenarioAction> create) =>
            keyboard.Bind(shortcut, () => faults.ApplyToSelectedMessage(create));
    }

    public ViewContext CreateViewContext(ViewKind kind)
    {
        var (run, permissions) = (workspace.Run, workspace.Permissions);
        return new ViewContext(run.Session, run.State, run.Selection, this)
        {
            IsTableView = views.TableViews.Contains(kind),
            UsesCausalSpacing = views.UsesCausalSpacing,
            CounterexampleVerdict = views.CounterexampleVerdict,
            ActionsDisabledReason = permissions.CanApplyActions ? null : run.Session.Restrictions.FaultsDisabledReason ?? LiveText.NoMessageActions,
            WritesDisabledReason = permissions.WritesDisabledReason,
            CommandsDisabledReason = permissions.CommandsDisabledReason,
            HasTools = true,
            IsCompact = views.VisibleViews.Count > 2,
            OwnOperations = workspace.Requests.GetOperations(run.Session),
            FaultsDisabledReason = permissions.CanInjectFaults ? null : permissions.FaultsDisabledReason ?? FaultText.NoControls,
            ProcessControlDisabledReason = permissions.ProcessFaultsDisabledReason,
            Contexts = run.Contexts,
            RequestTracker = run.RequestTracker,
            StagedRing = run.State.IsAtHead ? GetStagedRing(run) : null,
        };
    }

    public void Select(Selection selection) => views.Select(selection);

    public void ToggleSpacing() => views.ToggleSpacing();

    public void Seek(long eventNumber) => workspace.Playback.Seek(eventNumber);

    public string GetEventUrl(long eventNumber) => workspace.Url.GetEventUrl(eventNumber);

    public void ApplyAction(ScenarioAction action) => workspace.Faults.Apply(action);

    public Task ApplyFaultActionAsync(ScenarioAction action) => workspace.Faults.InjectAsync(action);

    public Task<bool> SendCommandAsync(NodeId node, NodeCommand command) => workspace.Commands.SendAsync(node, command);

    public Task<ClientResponse?> SendRequestAsync(NodeId? via, ClientRequest request) =>
        workspace.Tasks.TryAsync(() => workspace.Requests.SubmitAsync(via, request));

    private HashRing? GetStagedRing(DisplayedRun run)
    {
        if (run.NodeStatuses.FirstOrDefault(status => status.Membership.Plan is not null) is not { } planner)
        {
            return null;
        }

        var options = run.Session.Ring.Options;
        _rings = _rings?.Options == options ? _rings : RingFactory.With(options);
        return planner.Membership.StagedRing(_rings);
    }
}

using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Engine.Simulation;
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.UI.Player.Runs;

namespace DynamoKv.Web.UI.Player.Faults;

/// <summary>Injects and heals faults from a page, in a simulation or in a real cluster.</summary>
internal sealed class FaultInjector(
    DisplayedRun run, RunPermissions permissions, RunForker forks, PageTaskRunner tasks, IVisitorAccessor visitor)
{
    private TimeSpan _duration = FaultPanel.DefaultDuration;

    /// <summary>False for a real node that was started without <c>--enable-chaos</c>.</summary>
    public bool IsSupported => !run.IsLive || run.Session.Faults is not null;

    /// <summary>How long a real cluster's faults last. Null in a simulation, where they last until healed.</summary>
    public TimeSpan? Duration => run.IsLive ? _duration : null;

    public void SetDuration(TimeSpan? duration) => _duration = duration ?? FaultPanel.DefaultDuration;

    public Task InjectAsync(ScenarioAction action)
    {
        if (run.IsLive)
        {
            return InjectLiveAsync(action);
        }

        Apply(action);
        return Task.CompletedTask;
    }

    public void Apply(ScenarioAction action) => ApplyAll([action]);

    /// <summary>Applies actions to the simulation at the cursor, skipping those that would have no effect.</summary>
    public void ApplyAll(ImmutableArray<ScenarioAction> actions) => tasks.Start(() =>
    {
        foreach (var action in actions)
        {
            permissions.RequireAny([.. ActKinds.Of(action)]);
        }

        return forks.PrepareActionAsync(session =>
        {
            foreach (var action in actions.Where(action => !RedundantActionDetector.IsRedundant(action, session.Current.Head)))
            {
                session.Controls?.Apply(action);
            }
        });
    });

    public void ApplyToSelectedNode(Func<NodeView, ScenarioAction> create) => ApplyToSelection(
        run.Selection.Node is { } id && run.State.Snapshot.Nodes.TryGetValue(id, out var node) ? create(node) : null,
        FaultText.ChooseFirst);

    public void ApplyToSelectedMessage(Func<long, ScenarioAction> create) =>
        ApplyToSelection(run.Selection.Message is { } number ? create(number) : null, FaultText.NoMessage);

    private void ApplyToSelection(ScenarioAction? action, string noSelectionMessage)
    {
        if (!permissions.CanApplyActions)
        {
            tasks.ShowWarning(run.Session.Restrictions.FaultsDisabledReason ?? FaultText.NoControls);
        }
        else if (action is null)
        {
            tasks.ShowInfo(noSelectionMessage);
        }
        else
        {
            Apply(action);
        }
    }

    /// <summary>In a real cluster, pages inject only link and disk faults, and always with a time limit.</summary>
    private async Task InjectLiveAsync(ScenarioAction action)
    {
        if (permissions.FaultsDisabledReason is not null || run.Session.Faults is not { } faults)
        {
            tasks.ShowWarning(permissions.FaultsDisabledReason ?? FaultText.NoControls);
            return;
        }

        try
        {
            await (action is HealAction heal
                ? faults.HealAsync(heal.Fault, visitor.Current.Name, tasks.PageClosedToken)
                : faults.InjectAsync((FaultAction)action, _duration, visitor.Current.Name, tasks.PageClosedToken));
        }
        catch (FaultRejectedException error)
        {
            tasks.ReportFailure(error);
        }
        catch (OperationCanceledException)
        {
            // The user left the page.
        }
    }
}

// The part of the page that breaks things, in a simulation and in a real cluster.
using DynamoKv.Engine.Simulation;
using DynamoKv.Web.Components.Panels;
using Microsoft.AspNetCore.Components;
using MudBlazor;

namespace DynamoKv.Web.Components.Pages;

public abstract partial class RunPage
{
    [Inject]
    private protected IVisitor Visitor { get; set; } = null!;

    /// <summary>Why no run can be begun or opened by who looks at this page; null: it can.</summary>
    private protected string? WhyNoRuns => Visitor.Now.WhyNot(AccessScope.Admin);

    /// <summary>After what time a fault of a real cluster ends by itself; null: in a simulation it lasts.</summary>
    private protected TimeSpan? FaultLasts => IsLive ? ChosenTime : null;

    /// <summary>Whether anything can be broken on purpose from here.</summary>
    private protected bool CanBreak => CanAct || (IsLive && WhyNoFaults is null);

    /// <summary>
    /// Whether there are tools that break things: a real cluster has them where its member was started with
    /// --enable-chaos.
    /// </summary>
    private protected bool HasFaultTools => !IsLive || Session.Faults is not null;

    /// <summary>Why nothing can be broken from here; null: it can.</summary>
    private protected string? WhyNoFaults => Session.Limits.Faults ?? WhyClosed;

    /// <summary>Why processes can't be ended, stopped and started from here; null: they can.</summary>
    private protected string? WhyNoLives => IsLive ? LiveText.NoLives : null;

    private TimeSpan ChosenTime { get; set; } = FaultPanel.UsualTime;

    /// <summary>Another time was chosen.</summary>
    private protected void SetFaultTime(TimeSpan? lasts) => ChosenTime = lasts ?? FaultPanel.UsualTime;

    /// <summary>Breaks or mends something.</summary>
    public Task BreakAsync(ScenarioAction action)
    {
        if (IsLive)
        {
            return BreakLiveAsync(action);
        }

        Act(action);
        return Task.CompletedTask;
    }

    /// <summary>
    /// Of a real cluster pages break links and disks, and always for some time only. Who may not is told why.
    /// </summary>
    private async Task BreakLiveAsync(ScenarioAction action)
    {
        if (WhyNoFaults is not null || Session.Faults is not { } faults)
        {
            Notices.Add(WhyNoFaults ?? FaultText.NoControls, Severity.Warning);
            return;
        }

        try
        {
            await (action is HealAction heal
                ? faults.HealAsync(heal.Fault, Visitor.Now.Name, _stopping.Token)
                : faults.InjectAsync((FaultAction)action, ChosenTime, Visitor.Now.Name, _stopping.Token));
        }
        catch (FaultRefusedException refused)
        {
            Notices.Add(TextTemplate.Fill(PlayText.RunFailed, LoggedText.ForDisplay(refused.Message)), Severity.Warning);
        }
        catch (OperationCanceledException)
        {
            // the page was left
        }
    }
}

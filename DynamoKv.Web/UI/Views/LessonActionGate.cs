using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Engine.Simulation;

namespace DynamoKv.Web.UI.Views;

/// <summary>
/// The actions allowed in the current lesson step. Panels receive the gate as a cascading value. Without a gate, panels
/// allow all actions.
/// </summary>
public sealed record LessonActionGate(IReadOnlyCollection<ActKind> AllowedActions)
{
    /// <summary>
    /// Creates the gate for a step, or returns null for an unrestricted sandbox step. A step without a task allows no
    /// actions.
    /// </summary>
    public static LessonActionGate? ForStep(LessonStep step) => step switch
    {
        LessonStep.Sandbox => null,
        LessonStep.Do task => new LessonActionGate(task.Allow),
        _ => new LessonActionGate([]),
    };

    /// <summary>Returns the reason that an action kind is not allowed, or null if it is allowed.</summary>
    public string? GetDenialReason(ActKind kind) => AllowedActions.Contains(kind) ? null
        : AllowedActions.Count == 0 ? ActionGateText.ReadOnlyStep
        : TextTemplate.Format(ActionGateText.NotInThisStep, TextTemplate.FormatList(AllowedActions.Select(GetDisplayName)));

    /// <summary>Returns the reason that a scenario action is not allowed, or null if it is allowed.</summary>
    public string? GetDenialReason(ScenarioAction action) => ActKinds.Of(action) is var kinds && kinds.Any(AllowedActions.Contains) ? null : GetDenialReason(kinds[0]);

    public static string GetDisplayName(ActKind kind) => kind switch
    {
        ActKind.Get => ActionGateText.ActionGet,
        ActKind.Put => ActionGateText.ActionPut,
        ActKind.Delete => ActionGateText.ActionDelete,
        ActKind.Crash => ActionGateText.ActionCrash,
        ActKind.Restart => ActionGateText.ActionRestart,
        ActKind.Pause => ActionGateText.ActionPause,
        ActKind.Partition => ActionGateText.ActionPartition,
        ActKind.Slow => ActionGateText.ActionSlow,
        ActKind.Messages => ActionGateText.ActionMessages,
        ActKind.Hints => ActionGateText.ActionHints,
        ActKind.Repair => ActionGateText.ActionRepair,
        ActKind.Members => ActionGateText.ActionMembers,
        _ => throw new ArgumentOutOfRangeException(nameof(kind), kind, "Unknown action kind."),
    };
}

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
        : AllowedActions.Count == 0 ? LessonText.ReadOnlyStep
        : TextTemplate.Format(LessonText.NotInThisStep, TextTemplate.FormatList(AllowedActions.Select(GetDisplayName)));

    /// <summary>Returns the reason that a scenario action is not allowed, or null if it is allowed.</summary>
    public string? GetDenialReason(ScenarioAction action) => ActKinds.Of(action) is var kinds && kinds.Any(AllowedActions.Contains) ? null : GetDenialReason(kinds[0]);

    public static string GetDisplayName(ActKind kind) => kind switch
    {
        ActKind.Get => LessonText.ActionGet,
        ActKind.Put => LessonText.ActionPut,
        ActKind.Delete => LessonText.ActionDelete,
        ActKind.Crash => LessonText.ActionCrash,
        ActKind.Restart => LessonText.ActionRestart,
        ActKind.Pause => LessonText.ActionPause,
        ActKind.Partition => LessonText.ActionPartition,
        ActKind.Slow => LessonText.ActionSlow,
        ActKind.Messages => LessonText.ActionMessages,
        ActKind.Hints => LessonText.ActionHints,
        ActKind.Repair => LessonText.ActionRepair,
        ActKind.Members => LessonText.ActionMembers,
        _ => throw new ArgumentOutOfRangeException(nameof(kind), kind, "Unknown action kind."),
    };
}

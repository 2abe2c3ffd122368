using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Engine.Simulation;

namespace DynamoKv.Web.Components.Lessons;

/// <summary>
/// What may be done in the step that is on show. Panels get it from the page around them; without one everything may be
/// done.
/// </summary>
/// <param name="Allowed">What may be done.</param>
public sealed record ActGate(IReadOnlyCollection<ActKind> Allowed)
{
    /// <summary>
    /// What the step on show allows: a step without a task is for watching, the sandbox for everything.
    /// </summary>
    public static ActGate? Of(LessonStep step) => step switch
    {
        LessonStep.Sandbox => null,
        LessonStep.Do task => new ActGate(task.Allow),
        _ => new ActGate([]),
    };

    /// <summary>Why an act may not be done now, in a sentence; null: it may.</summary>
    public string? WhyNot(ActKind kind) => Allowed.Contains(kind) ? null
        : Allowed.Count == 0 ? LessonText.OnlyWatching
        : TextTemplate.Fill(LessonText.NotInThisStep, TextTemplate.List(Allowed.Select(NameOf)));

    /// <summary>The same of something that is done to a cluster.</summary>
    public string? WhyNot(ScenarioAction action) => ActKinds.Of(action) is var kinds && kinds.Any(Allowed.Contains) ? null : WhyNot(kinds[0]);

    /// <summary>An act in words for people.</summary>
    public static string NameOf(ActKind kind) => kind switch
    {
        ActKind.Get => LessonText.MayGet,
        ActKind.Put => LessonText.MayPut,
        ActKind.Delete => LessonText.MayDelete,
        ActKind.Crash => LessonText.MayCrash,
        ActKind.Restart => LessonText.MayRestart,
        ActKind.Pause => LessonText.MayPause,
        ActKind.Partition => LessonText.MayPartition,
        ActKind.Slow => LessonText.MaySlow,
        ActKind.Messages => LessonText.MayMessages,
        ActKind.Hints => LessonText.MayHints,
        ActKind.Repair => LessonText.MayRepair,
        ActKind.Members => LessonText.MayMembers,
        _ => throw new ArgumentOutOfRangeException(nameof(kind), kind, "Unknown action kind."),
    };
}

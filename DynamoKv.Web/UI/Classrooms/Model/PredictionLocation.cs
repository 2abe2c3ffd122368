using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Web.Sessions.Library;
using DynamoKv.Web.Sessions.Registry;

namespace DynamoKv.Web.UI.Classrooms.Model;

/// <summary>The position of a step in its lesson, used to replay the steps that precede it.</summary>
/// <param name="StepIndex">The zero-based index of the lesson step.</param>
public sealed record PredictionLocation(Lesson Lesson, int StepIndex)
{
    /// <summary>The views that the lesson opens at this step. Empty means that the current views stay open.</summary>
    public ImmutableArray<string> Views => Lesson.ViewsAt(StepIndex);

    public LessonStep.Prediction PredictionStep => (LessonStep.Prediction)Lesson.Steps[StepIndex];

    public StepFocus Focus => Lesson.FocusAt(StepIndex);

    /// <summary>Opens a run that has played the earlier lesson steps and the prediction's own actions.</summary>
    /// <exception cref="RunLimitException">The run limit has been reached.</exception>
    public PredictionRun OpenRun(IRunRegistry registry, PageRunTracker runs)
    {
        using var player = LessonPlayer.At(Lesson, StepIndex);
        var questionEvent = player.Head;
        player.Play(PredictionStep);
        var session = runs.Open(() => LessonRunFactory.Create(registry, Lesson, PredictionStep.Speed ?? Lesson.Speed, player));
        return Describe(session, questionEvent, player);
    }

    /// <summary>Moves a new run of the lesson to this step's picture, without solving a task.</summary>
    public PredictionRun ShowIn(IClusterSession session)
    {
        using var player = LessonPlayer.At(Lesson, Lesson.Steps[StepIndex].HasTask ? StepIndex : StepIndex + 1);
        LessonRunFactory.TryFollow(session, player.Run);
        return Describe(session, player.Head, player);
    }

    private PredictionRun Describe(IClusterSession session, long firstEvent, LessonPlayer player) =>
        new(session.Name, firstEvent, player.Head)
        {
            ClientNames = player.ClientNames,
            ShowsTokens = Focus.ShowsTokens ?? true,
            ShowsBackground = Focus.ShowsBackground ?? false,
        };
}

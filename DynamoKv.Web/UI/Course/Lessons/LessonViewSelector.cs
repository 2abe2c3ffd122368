using DynamoKv.Engine.Lessons.Acts;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Web.UI.Player.Runs;
using DynamoKv.Web.UI.Player.Workspace;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Catalog;

namespace DynamoKv.Web.UI.Course.Lessons;

/// <summary>
/// Opens a step's views and selects its key and nodes. The result depends only on the lesson and on whether the step is
/// answered, not on how the student arrived.
/// </summary>
internal sealed class LessonViewSelector(DisplayedRun run, LessonState lesson, ViewArrangement views)
{
    public void ShowCurrentStep()
    {
        var (step, index) = (lesson.Step, lesson.Progress.Step);
        var isAnswered = lesson.ShouldShowOutcome(step);
        views.VisibleViews = ViewCatalog.FromNames(
            isAnswered && step is LessonStep.Prediction { ViewsThen: { Length: > 0 } outcome } ? outcome : lesson.Lesson.ViewsAt(index));

        var focus = lesson.Lesson.FocusAt(index);
        var scriptKey = (step as LessonStep.Demonstration)?.Play.OfType<LessonAct.Ask>().FirstOrDefault()?.Key;
        focus = focus with
        {
            Key = (isAnswered ? step.KeyOnceDone ?? focus.Asks : null) ?? focus.Key ?? scriptKey,
            Asks = isAnswered ? null : focus.Asks,
            Plot = lesson.Lesson.Steps.Take(index + 1).LastOrDefault(earlier => earlier.Shows.Plot is not null)?.Shows.Plot,
        };
        run.Selection = Selection.None.WithStepFocus(focus, isAnswered);
    }
}

using DynamoKv.Web.UI.Classrooms.Model;
using DynamoKv.Web.UI.Player.Runs;
using DynamoKv.Web.UI.Player.Workspace;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Catalog;

namespace DynamoKv.Web.UI.Classrooms;

/// <summary>Connects a teacher's Lab to the class that follows it.</summary>
/// <param name="findTaughtClass">Returns the class in which the Lab is open, if this browser teaches it.</param>
internal sealed class ClassPresenter(DisplayedRun run, ViewArrangement views, Func<Classroom?> findTaughtClass)
{
    public bool IsPresenting => Classroom is not null;

    /// <summary>The options with which the class sees the displayed run, or null if no class follows it.</summary>
    public StageOptions? Stage =>
        Classroom is { } classroom ? ClassScreen.CreateStage(classroom.State.PredictionRun, run.Session) : null;

    private Classroom? Classroom =>
        findTaughtClass() is { } taught && taught.Runs.FindOwner(run.Session.Name) is null ? taught : null;

    public TeacherCursor CreateCursor() => new(run.Session.Name, run.State.Cursor)
    {
        IsPlaying = run.State.IsPlaying,
        IsFollowing = run.State.IsFollowing,
        Now = run.State.Now,
        Speed = run.State.Speed,
        Views = ViewCatalog.Format(views.VisibleViews),
        Selection = SelectionSerializer.Format(run.Selection),
        SelectedKey = run.Selection.Key?.Text,
        LastOwnOperation = run.Viewer.OwnOperation,
        IsCausal = views.UsesCausalSpacing,
    };

    /// <summary>Removes any exhibit, and closes earlier demos so that they do not use up the teacher's runs.</summary>
    /// <returns>The code of the class, or null if no class follows the Lab.</returns>
    public string? PrepareDemo()
    {
        if (Classroom is not { } classroom)
        {
            return null;
        }

        var before = ClassScreen.IsDemo(run.Session) ? classroom.State.CursorBeforeDemo : CreateCursor();
        classroom.Apply(state => (state with { CursorBeforeDemo = before }).SetExhibit(null));
        var demos = classroom.Runs.TeacherRuns.Where(ClassScreen.IsDemo);
        foreach (var earlier in demos.Where(demo => demo.Name != run.Session.Name))
        {
            classroom.Runs.Close(earlier.Name, member: null);
        }

        return classroom.Code.Text;
    }
}

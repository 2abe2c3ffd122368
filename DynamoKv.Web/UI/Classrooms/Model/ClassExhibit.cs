using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Web.UI.Classrooms.Model;

/// <summary>What a class sees in place of the teacher's run.</summary>
public closed record ClassExhibit
{
    /// <param name="Position">The state that the teacher has set, or null for the figure's initial state.</param>
    public sealed record OfFigure(LessonStep Step, int? Position = null) : ClassExhibit;

    /// <param name="SavedId">The saved experiment that has the results, or null to compute them.</param>
    public sealed record OfExperiment(string Title, ScenarioFile File, long? SavedId) : ClassExhibit;
}

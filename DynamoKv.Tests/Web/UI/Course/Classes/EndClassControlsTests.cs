using Bunit;
using DynamoKv.Web.UI.Classrooms.Model;
using DynamoKv.Web.UI.Course.Classes;

namespace DynamoKv.Tests.UI.Course.Classes;

/// <summary>Tests that downloading the results and ending a class lose no vote without a warning.</summary>
public sealed class EndClassControlsTests : ClassroomPageTestBase
{
    private readonly List<string> _downloads = [];

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void The_votes_that_the_results_lack_are_named_and_can_be_revealed(bool endsClass)
    {
        var classroom = StartClassWithVotes();
        var controls = RenderControls(classroom);
        Assert.Empty(controls.FindAll(".hidden-votes"));

        Press(controls, endsClass ? ClassroomText.End : ClassroomText.Export);

        Assert.Collection(
            controls.FindAll(".hidden-votes li"),
            vote => Assert.EndsWith("Closed?", vote.TextContent, StringComparison.Ordinal),
            vote => Assert.EndsWith("Open?", vote.TextContent, StringComparison.Ordinal));

        Press(controls, ClassroomText.RevealAndExport);
        controls.Render(with => with.Add(it => it.State, classroom.State));

        Assert.Contains("Closed?,right,1,medlar", _downloads[^1], StringComparison.Ordinal);
        Assert.Contains("Open?,right,1,medlar", _downloads[^1], StringComparison.Ordinal);
        Assert.Equal(PredictionState.Closed, classroom.State.Predictions[1].State);
        Assert.Empty(controls.FindAll(".hidden-votes"));
    }

    [Fact]
    public void A_revealed_vote_without_answers_is_not_scored()
    {
        var state = StartClassWithVotes().State.RevealPredictions([1, 2, 3]).State;

        Assert.Equal([true, false, true], ProgressGrid.FromState(state).Columns.Select(column => column.IsScored));
    }

    private static void Press(IRenderedComponent<EndClassControls> controls, string text) =>
        controls.FindAll("button").Single(button => button.TextContent.Trim() == text).Click();

    private Classroom StartClassWithVotes()
    {
        static PredictionDefinition Ask(string question) => new(question, ["quince", "medlar"], 1);

        var classroom = Classrooms.Start()!;
        classroom.Apply(now => now.Join(MemberId, StudentName).State
            .OpenPrediction(Ask("Closed?")).State.RecordAnswer(MemberId, 1).State.ClosePrediction().State
            .OpenPrediction(Ask("Skipped?")).State.ClosePrediction().State
            .OpenPrediction(Ask("Open?")).State.RecordAnswer(MemberId, 1));
        return classroom;
    }

    private IRenderedComponent<EndClassControls> RenderControls(Classroom classroom) =>
        BunitContext.Render<EndClassControls>(with => with
            .Add(it => it.State, classroom.State).Add(it => it.ApplyChange, classroom.Apply)
            .Add(it => it.OnExport, () => _downloads.Add(ClassResultsCsv.Format(classroom.State))));
}

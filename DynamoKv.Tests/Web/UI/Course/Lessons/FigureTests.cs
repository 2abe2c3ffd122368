using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Tests.Lessons;
using DynamoKv.Web.UI.Course.Lessons.Figures;

namespace DynamoKv.Tests.UI.Course.Lessons;

/// <summary>Checks what the lessons' figures show at each position of their sliders.</summary>
public sealed class FigureTests
{
    [Fact]
    public void Every_lesson_has_a_figure() => Assert.All(
        LessonFiles.Names, name => Assert.Contains(LessonFiles.Load(name).Steps, step => step is LessonStep.Demonstration { Figure: not null }));

    // The pattern has a letter for each position: y if the result contains the text, and n if it does not.
    [Theory]
    [InlineData("Replication", "survives", "nyyyy")]
    [InlineData("ConsistentHashing", "Node E has joined", "nnynn")]
    [InlineData("Modulo", "(hash mod 5, Keys moved: 26 of 30)", "nynn")]
    [InlineData("PartitionStrategies", "(Strategy 2, 8 random tokens, 16 partitions)", "nynn")]
    [InlineData("VirtualNodes", "it stores 1.1 times", "nnny")]
    [InlineData("Outages", "(1,000 servers, 63%)", "nyn")]
    [InlineData("VectorClocks", "both versions", "nnnnnyy")]
    [InlineData("ClockSkew", "but lost", "nnyy")]
    [InlineData("Staleness", "stale", "yyyynn")]
    [InlineData("HintedHandoff", "(D, milk hint for C)", "nyyn")]
    [InlineData("MerkleCost", "saves", "yyyyyn")]
    [InlineData("Gossip", "11 of 11", "nnnny")]
    [InlineData("WriteBuffer", "(Use a buffer, 70 copies)", "nyn")]
    [InlineData("Cap", "(Bob puts eggs, error)", "yn")]
    [InlineData("DataCenters", "waits 30 ms", "nyn")]
    [InlineData("DataCenters", "(C, North data center, 80 ms, in the quorum)", "nny")]
    [InlineData("Phi", "(suspected (phi = 4), 5.5 s)(down (phi = 8), 11.1 s)", "nyn")]
    [InlineData("RequestTimeout", "(A to C: milk, 0.30 s, no answer)", "yyyy")]
    [InlineData("RequestTimeout", "(A to D: milk, 1.20 s)", "nyyy")]
    [InlineData("RequestTimeout", "(C marked down, 1.60 s)", "nyyy")]
    [InlineData("RequestTimeout", "(A to D: tea, 2.00 s)", "nnyy")]
    [InlineData("RequestTimeout", "A to C: tea", "nnnn")]
    [InlineData("RequestTimeout", "C to A: answer", "nnny")]
    [InlineData("Ring", "The replicas are A, B, C", "nny")]
    [InlineData("Techniques", "lesson 9", "nnnnyn")]
    public void The_slider_changes_the_outcome(string kind, string text, string pattern)
    {
        var figure = IdeaFigure.Of(Enum.Parse<FigureKind>(kind));

        var results = figure.Positions.Select((_, position) => figure.Draw(position))
            .Select(canvas => canvas.Result + string.Concat(canvas.Rows));

        Assert.Equal(pattern, string.Concat(results.Select(result => result.Contains(text, StringComparison.Ordinal) ? 'y' : 'n')));
    }
}

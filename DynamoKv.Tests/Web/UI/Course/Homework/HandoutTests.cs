using Bunit;
using DynamoKv.Engine.Assignments;
using DynamoKv.Engine.Challenges;
using DynamoKv.Engine.Scenarios.Text;
using DynamoKv.Tests.Assignments;
using DynamoKv.Tests.UI.Course.Classes;
using DynamoKv.Web.UI.Course.Homework;
using DynamoKv.Web.UI.Course.Teach;
using Microsoft.AspNetCore.Components.Forms;

namespace DynamoKv.Tests.UI.Course.Homework;

/// <summary>Tests that what a teacher hands out has no solution, and is graded like the teacher's file.</summary>
public sealed class HandoutTests : ClassroomPageTestBase
{
    [Theory]
    [InlineData("")]
    [InlineData("\n  - lesson: two-calls")]
    public void No_link_or_download_of_Teach_contains_a_solution(string moreItems)
    {
        var panel = BunitContext.Render<HomeworkPanel>();
        panel.FindComponent<InputFile>().UploadFiles(
            InputFileContent.CreateFromText(PlantedSolution.Assignment + moreItems, "week.yaml"));
        panel.WaitForAssertion(
            () => Assert.Contains(TeachText.DownloadHandout, panel.Markup, StringComparison.Ordinal));

        for (var index = 0; index < panel.FindAll("button").Count; index++)
        {
            panel.FindAll("button")[index].Click();
        }

        var exported = BunitContext.JSInterop.Invocations.Where(call => call.Identifier is "copyText" or "saveText")
            .SelectMany(call => call.Arguments.OfType<string>())
            .Concat(panel.FindAll("a[href]").Select(link => link.GetAttribute("href")!))
            .Select(text => AssignmentLink.IsLink(text) ? AssignmentLink.Read(text)! : text).ToList();

        // The link to try, the copied link and the download.
        Assert.Equal(3, exported.Count(text => text.Contains("id: week-1", StringComparison.Ordinal)));
        Assert.DoesNotContain(PlantedSolution.Marker, string.Concat(exported), StringComparison.Ordinal);
    }

    [Fact]
    public async Task Work_on_the_handout_gets_the_same_grade_from_the_teachers_file()
    {
        var own = SampleAssignment.Require(PlantedSolution.Assignment);
        var handout = SampleAssignment.Require(AssignmentHandout.Create(PlantedSolution.Assignment));
        var cancellation = Xunit.TestContext.Current.CancellationToken;

        AssertSameExceptForSolutions(own, handout);
        foreach (var student in Enumerable.Range(0, 8).Select(number => $"s{number}"))
        {
            var work = SampleAssignment.Solve(own, student);
            var seen = await new AssignmentScorer(handout).ScoreAsync(work, cancellation);
            var graded = await new AssignmentScorer(own).ScoreAsync(work, cancellation);
            Assert.Equal((4m, 4m, graded.Items[0].Reason), (seen.Points, graded.Points, seen.Items[0].Reason));
        }
    }

    [Fact]
    public void Every_bundled_challenge_can_be_handed_out_as_a_teachers_own()
    {
        foreach (var path in Directory.GetFiles(Repository.GetPath("scenarios/challenges"), "*.yaml"))
        {
            var lines = File.ReadAllLines(path).Select(line => $"      {line}\n");
            var text = $"{SampleAssignment.Header}items:\n  - challenge:\n{string.Concat(lines)}";

            var handout = AssignmentHandout.Create(text);

            Assert.DoesNotMatch("solution[.:]", YamlFlowFormatter.Format(YamlText.Parse(handout)));
            AssertSameExceptForSolutions(SampleAssignment.Require(text), SampleAssignment.Require(handout));
        }
    }

    private static void AssertSameExceptForSolutions(Assignment own, Assignment handout)
    {
        Assert.Equal(AssignmentHasher.Hash(own), AssignmentHasher.Hash(handout));
        var original = ((AssignmentItem.OfChallenge)own.Items[0]).Challenge;
        var copy = ((AssignmentItem.OfChallenge)handout.Items[0]).Challenge;
        for (var variant = 0UL; variant <= (ulong)original.Alternatives.Length; variant++)
        {
            var expected = ChallengeVariant.Create(original, variant);
            var actual = ChallengeVariant.Create(copy, variant);
            Assert.Equal((expected.Par, expected.Text, null), (actual.Par, actual.Text, actual.Solution));
        }
    }
}

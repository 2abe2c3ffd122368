using DynamoKv.Engine.Assignments;
using DynamoKv.Engine.Grading;
using DynamoKv.Tests.Assignments;

namespace DynamoKv.Tests.Grading;

/// <summary>Tests that grading names the files whose points may differ from what the student saw.</summary>
public sealed class OriginReviewTests
{
    private const string Version = "2.0.0";

    [Theory]
    [InlineData("plain", "1.0.0", null)]
    [InlineData("production", Version, null)]
    [InlineData("production", "1.0.0", "version 1.0.0")]
    [InlineData("production", null, "an unknown version")]
    [InlineData("production", "<b>", "an unknown version")]
    public async Task Only_production_homework_from_another_version_is_named(
        string profile, string? version, string? named)
    {
        var assignment = SampleAssignment.WithItems($$"""
            { challenge: { dynamokv_challenge: 1, id: read, title: Read, level: easy, text: Read the key.,
              scenario: { dynamokv: 2, name: read, until: 1h, settle: 0, cluster: { nodes: 3, profile: {{profile}} } },
              break_it: { keys: [cart], allow: [get], solution: [ { get: { key: cart } } ],
                goals: [ { text: Read., check: { see: answered, op: get } } ] } } }
            """.ReplaceLineEndings(" "));
        var submission = SampleAssignment.Solve(assignment, "s1") with
        {
            Origin = new(version, AssignmentHasher.Hash(assignment)),
        };

        var sheet = await GradeAsync(new HomeworkGrader(assignment), SubmissionWriter.Write(submission));

        AssertSolvedAndNamed(sheet, named is null ? null : $"Other version: production work from {named}.");
    }

    [Theory]
    [InlineData("plain", "1.0.0", null)]
    [InlineData("production", Version, null)]
    [InlineData("production", "1.0.0", "Other version: production work from version 1.0.0.")]
    public async Task An_exported_scenario_names_its_version_in_a_comment(string profile, string version, string? flag)
    {
        var setup = GradingSamples.Setup + $"  profile: {profile}\n" + GradingSamples.Script + GradingSamples.Goal;

        var sheet = await GradeAsync(
            GradingSamples.CreateGrader(setup),
            SubmissionOrigin.FormatScenarioComment(version) + setup + GradingSamples.Partition);

        AssertSolvedAndNamed(sheet, flag);
    }

    [Theory]
    [InlineData(1, null)]
    [InlineData(2, "Changed assignment")]
    public async Task A_file_for_a_changed_assignment_is_named_and_keeps_its_points(int count, string? flag)
    {
        var handout = SampleAssignment.WithItems($"{{ questions: merge-clocks, count: {count} }}");
        var submission = SampleAssignment.Solve(handout, "s1") with
        {
            Origin = new("1.0.0", AssignmentHasher.Hash(handout)),
        };

        var sheet = await GradeAsync(
            new HomeworkGrader(SampleAssignment.WithItems("{ questions: merge-clocks }")),
            SubmissionWriter.Write(submission));

        AssertSolvedAndNamed(sheet, flag);
    }

    private static async Task<GradeSheet> GradeAsync(ISubmissionGrader grader, string submission)
    {
        var grade = await grader.GradeAsync(submission);
        var row = new GradeRow("ann.yaml", "s1", grade.IsSolved, grade.Points, "", [], "") { Review = grade.Review };
        return new(grader, [row], Version);
    }

    private static void AssertSolvedAndNamed(GradeSheet sheet, string? flag)
    {
        var row = Assert.Single(sheet.Rows);
        Assert.Equal((1m, flag is null), (row.Points, row.Reason.Length == 0));
        Assert.Contains(flag ?? "", row.Reason, StringComparison.Ordinal);
        Assert.Equal(
            flag is null ? 0 : 1, sheet.Notes.Count(note => note.Contains("ann.yaml", StringComparison.Ordinal)));
    }
}

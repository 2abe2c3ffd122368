using DynamoKv.Engine.Assignments;
using DynamoKv.Tests.Assignments;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Tests.Cli.Grade;

/// <summary>Tests the grades that a column receives. Ann earns 3 of 3 points, and Bob earns 2.</summary>
public sealed class GradebookScalingTests : IDisposable
{
    private const string Text = SampleAssignment.Header
        + "items: [{ id: a, questions: merge-clocks, points: 2 }, { id: b, questions: merge-clocks }]";

    private const string Canvas = "Student,ID,Week 1 (7)\n    Points Possible,,";
    private const string Students = "\nAnn,ann,\nBob,bob,";
    private const string Moodle = "First name,Username,Assignment: Week 1 ";

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(Canvas + "100.00" + Students, "", "100", "66.67")]
    [InlineData(Canvas + "100.00" + Students, "--out-of 100", "100", "66.67")]
    [InlineData(Canvas + "\"1,000.00\"" + Students, "", "1000", "666.67")]
    [InlineData(Canvas + "1.50" + Students, "", "1.5", "1")]
    [InlineData(Canvas + "0.00" + Students, "--out-of 6", "6", "4")]
    [InlineData(Canvas + "100.00\nAnn,ann,EX\nBob,bob,N/A", "", "EX", "N/A")]
    [InlineData(Canvas + "100.00\nAnn,ann,ex\nBob,bob,12.00", "", "ex", "66.67")]
    [InlineData("Identifier,Maximum grade,Grade\nann,20.00,\nbob,20.00,", "", "20", "13.33")]
    [InlineData(Moodle + "(Real)\nAnn,ann,-\nBob,bob,-", "--out-of 7.5", "7.5", "5")]
    [InlineData(Moodle + "(Letter),Week 1 (Real)\nAnn,ann,A,-\nBob,bob,B,-", "--out-of 30", "30", "20")]
    [InlineData("Username\nann\nbob", "", "3", "2")]
    [InlineData("Username\nann\nbob", "--out-of 30", "30", "20")]
    public async Task A_student_gets_a_share_of_the_maximum_unless_excused(
        string roster, string options, string ann, string bob)
    {
        Assert.Equal(0, await GradeAsync(roster, options));

        var rows = File.ReadAllLines(GetPath("out/gradebook.csv"));
        Assert.Equal([ann, bob], rows[^2..].Select(row => row.Split(',')[^1]));
    }

    [Theory]
    [InlineData(Moodle + "(Real)" + Students, "", "add it with --out-of")]
    [InlineData(Canvas + "0.00" + Students, "", "add it with --out-of")]
    [InlineData(Canvas + "\"1,000\"" + Students, "", "add it with --out-of")]
    [InlineData(Canvas + "100.00" + Students, "--out-of 10", "maximum of 100, but --out-of is 10")]
    [InlineData(Canvas + "100.00" + Students, "--out-of 0", "a positive number")]
    [InlineData(Canvas + "100.00" + Students + "B+", "", "Bob has the grade 'B+'")]
    [InlineData(Canvas + "(read only)" + Students, "--out-of 10", "read-only")]
    [InlineData(Canvas + "100.00" + Students, "--column ID --out-of 10", "identifies the students")]
    [InlineData(Moodle + "(Real)" + Students + "Competent", "--out-of 10", "'Competent'")]
    [InlineData(Moodle + "(Letter)" + Students, "--out-of 10", "display type")]
    [InlineData(Moodle + "(Percentage)" + Students, "", "display type")]
    [InlineData("Identifier,Grade,Scale\nann,,\"Fail\nPass\"", "--out-of 10", "on a scale")]
    public async Task A_column_without_a_maximum_in_points_is_refused(string roster, string options, string reason)
    {
        var error = await Assert.ThrowsAsync<SettingException>(() => GradeAsync(roster, options));

        Assert.Contains(reason, error.Message, StringComparison.Ordinal);
        Assert.False(Directory.Exists(GetPath("out")));
    }

    private Task<int> GradeAsync(string roster, string options)
    {
        var assignment = SampleAssignment.Require(Text);
        var bob = SampleAssignment.Solve(assignment, "bob");
        Directory.CreateDirectory(GetPath("in"));
        File.WriteAllText(GetPath("in/ann"), SubmissionWriter.Write(SampleAssignment.Solve(assignment, "ann")));
        File.WriteAllText(GetPath("in/bob"), SubmissionWriter.Write(bob with { Answers = bob.Answers.Remove("b") }));
        File.WriteAllText(GetPath("week.yaml"), Text);
        File.WriteAllText(GetPath("roster.csv"), roster);
        string[] arguments =
        [
            "grade", GetPath("week.yaml"), GetPath("in"), "--out", GetPath("out"), "--roster", GetPath("roster.csv"),
            "--timeout", "1h", .. options.Split(' ', StringSplitOptions.RemoveEmptyEntries),
        ];
        return CliRunner.RunAsync(arguments, TextWriter.Null, TextWriter.Null);
    }

    private string GetPath(string name) => Path.Combine(_folder.Path, name);
}

using System.IO.Compression;
using System.Web;
using DynamoKv.Engine.Assignments;
using DynamoKv.Engine.Grading;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Cli.Grade;

namespace DynamoKv.Tests.Cli.Grade;

/// <summary>Grades the archives of Canvas and Moodle, and fills in their gradebooks.</summary>
public sealed class CoursePlatformTests : IDisposable
{
    private const string Text = """
        dynamokv_assignment: 1
        id: week-3
        title: Week 3
        items: [ { questions: merge-clocks, count: 2, points: 2 }, { challenge: five-siblings, points: 3 } ]
        """;

    private static readonly Assignment Assignment = AssignmentReader.Read(Text, GradeCommand.BuiltInSources).Assignment!;

    private readonly TemporaryFolder _folder = new();
    private Encoding _rosterEncoding = new UTF8Encoding();
    private int _expectedExitCode;

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Canvas_gets_the_highest_score_of_each_student()
    {
        const string Header = "Student,ID,SIS User ID,Section,Week 3 (77),Final Score\r\n    Points Possible,,,,5.00,(read only)\r\n";

        var output = await GradeAsync(
            Header + "\"Lee, Ann\",11,s1,A,,9\r\n\"Ray, Bob\",12,s2,A,EX,8\r\n",
            ("leeann_11_5001_week.yaml", Write(Solve("s1"))),
            ("leeann_LATE_11_5002_week.yaml", Write(new("week-3", "s1"))),
            ("raybob_12_5003_week.yaml", Write(Solve("s1"))));

        Assert.Equal(Header + "\"Lee, Ann\",11,s1,A,5,9\r\n\"Ray, Bob\",12,s2,A,EX,8\r\n", Read("out/gradebook.csv"));
        Assert.Contains("Excused: Ray, Bob keeps the grade EX.", output, StringComparison.Ordinal);
        Assert.Contains("Ray, Bob uploaded it, but it has the ID of Lee, Ann.", output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(",", "Assignment: Week 3 (Real)", "", "5", "0", "-")]
    [SlowData(",", "ASSIGNMENT: WEEK 3 (REAL)", "", "5", "0", "-")]
    [SlowData(":", "Week 3", "", "5", "0", "-")]
    [SlowData("\t", "Week 3", "", "5", "0", "-")]
    [SlowData(";", "Quiz: Other (Real)", ",Week 3", "-,5", "-,0", "-,")]
    public async Task Moodle_gets_a_grade_for_an_unreadable_file(
        string separator, string column, string added, string ann, string bob, string cem)
    {
        var output = await GradeAsync(
            Format("", "-", "-", "-"),
            ["--out-of", "5"],
            ("Ann Lee_101_assignsubmission_file/a.yaml", Write(Solve("S1"))),
            ("Bob Ray_102_assignsubmission_file/final.pdf", "%PDF"),
            ("submission_metadata.yml", "a: 1"));

        Assert.Equal(Format(added, ann, bob, cem), Read("out/gradebook.csv"));
        Assert.Contains("final.pdf,Bob Ray,no", Read("out/grades.csv"), StringComparison.Ordinal);
        Assert.Contains("not submissions: submission_metadata.yml", output, StringComparison.Ordinal);

        string Format(params string[] cells) =>
            $"First name,Last name,ID number,{column}{cells[0]}\r\nAnn,Lee,s1,{cells[1]}\r\nBob,Ray,,{cells[2]}\r\nCem,Oz,s3,{cells[3]}\r\n"
                .Replace(",", separator, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_file_that_cannot_be_graded_is_listed_and_replaces_no_grade()
    {
        const string Header = "Student,ID,SIS User ID,Week 3 (77)\r\n";

        var output = await GradeAsync(
            Header + "Ann,11,s1,2\r\nBob,12,s2,3\r\nCem,13,s3,4\r\nDan,14,s4,5.00\r\nEve,15,s5,\r\n",
            ["--out-of", "5"],
            ("ann_11_5001_a.yaml", Write(Solve("s1"))),
            ("bob_12_5002_b.pdf", "%PDF"),
            ("cem_13_5003_c.yaml", Write(new("week-2", "s3"))),
            ("dan_14_5004_d.yaml", Write(Solve("s4"))));

        Assert.Equal(
            Header + "Ann,11,s1,5\r\nBob,12,s2,3\r\nCem,13,s3,4\r\nDan,14,s4,5\r\nEve,15,s5,\r\n",
            Read("out/gradebook.csv"));
        Assert.Contains("Missing: Eve", output, StringComparison.Ordinal);
        Assert.All(
            ["Replaced: Ann had 2, and now has 5.", "Not graded: bob_12_5002_b.pdf", "Not graded: cem_13_5003_c.yaml"],
            note => Assert.Contains(note, output, StringComparison.Ordinal));
        Assert.DoesNotContain("Replaced: Dan", output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Student,ID,SIS User ID,Notes,Week 3 (77)", "=A1,11,s1,- see me,", "'=A1,11,s1,- see me,5")]
    [InlineData("Identifier,Online text,Feedback comments,Grade", "s1,-A1,+ good,", "s1,'-A1,+ good,5")]
    public async Task Only_the_cells_that_students_write_are_escaped(string header, string row, string expected)
    {
        await GradeAsync($"{header}\r\n{row}\r\n", ["--out-of", "5"], ("a", Write(Solve("s1"))));

        Assert.Equal($"{header}\r\n{expected}\r\n", Read("out/gradebook.csv"));
    }

    [Fact]
    public async Task A_Moodle_worksheet_is_matched_by_participant_number()
    {
        const string Header = "Identifier,Full name,Grade,Maximum Grade\r\n";

        var output = await GradeAsync(
            Header + "Participant 101,Ann Lee,,10.00\r\nParticipant 102,Ann Lee,,10.00\r\n",
            ("Ann Lee_102_assignsubmission_file/a.yaml", Write(Solve("s1"))));

        Assert.Equal(Header + "Participant 101,Ann Lee,,10.00\r\nParticipant 102,Ann Lee,10,10.00\r\n", Read("out/gradebook.csv"));
        Assert.Contains("scaled from a maximum of 5 to 10.", output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("s1")]
    [InlineData("ann")]
    public async Task A_Moodle_group_does_not_count_for_the_participant_with_its_number(string student)
    {
        const string Roster = "Identifier,Full name,Email address,Grade\r\n"
            + "Participant 7,Bob Ray,bob@example.org,\r\nParticipant 101,Ann Lee,ann@example.org,\r\n";

        var output = await GradeAsync(
            Roster, ["--out-of", "5"], ("Team Red_7_assignsubmission_file/a.yaml", Write(Solve(student))));

        Assert.Equal(Roster, Read("out/gradebook.csv"));
        Assert.Contains("Unmatched: Team Red_7_assignsubmission_file/a.yaml.", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_anonymous_submission_is_matched_by_participant_number()
    {
        await GradeAsync(
            "Identifier,Grade\r\nParticipant 7,\r\n",
            ["--out-of", "5"],
            ("Participant_7_assignsubmission_file/a.yaml", Write(Solve("s1"))));

        Assert.Equal("Identifier,Grade\r\nParticipant 7,5\r\n", Read("out/gradebook.csv"));
    }

    [Fact]
    public async Task A_column_named_Grade_is_the_assignments_only_in_a_worksheet()
    {
        await GradeAsync("ID number,Grade\r\ns1,B+\r\n", ("a", Write(Solve("s1"))));

        Assert.Equal("ID number,Grade,Week 3\r\ns1,B+,5\r\n", Read("out/gradebook.csv"));
    }

    [Fact]
    public void An_assignment_never_selects_a_column_about_the_student() =>
        Assert.False(Gradebook.Parse("Student,ID,Section\nAnn,11,A\n").TrySelectAssignment(["Section", "id"]));

    [Fact]
    public async Task A_roster_can_have_title_rows_and_be_in_Windows_1252()
    {
        _rosterEncoding = Encoding.Latin1;

        var output = await GradeAsync(
            "Databases, \"Fall\r\n\r\nExported: today\r\nFull name;ID number;Week 3\r\nZoë Müller;s1;\r\n",
            ["--out-of", "5"],
            ("a", Write(Solve("s1"))));

        Assert.Equal("Full name;ID number;Week 3\r\nZoë Müller;s1;5\r\n", Read("out/gradebook.csv"));
        Assert.Contains("read as Windows-1252", output, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("1,000.00", 1000)]
    [InlineData("1.000,50", 1000.5)]
    [InlineData("12,5", 12.5)]
    [InlineData("12.5", 12.5)]
    public void Points_can_have_a_decimal_comma_and_grouped_digits(string cell, double points) =>
        Assert.Equal((decimal)points, Gradebook.ParsePoints(cell));

    [Fact]
    public async Task The_column_option_selects_the_column()
    {
        const string Header = "Student,ID,SIS User ID,Week 3 (77),Retake (78)\r\n";

        await GradeAsync(Header + "Ann,11,s1,2,\r\n", ["--column", "retake", "--out-of", "5"], ("a", Write(Solve("s1"))));

        Assert.Equal(Header + "Ann,11,s1,2,5\r\n", Read("out/gradebook.csv"));
    }

    [Theory]
    [InlineData("five-siblings", "2 wrong answers are right for s1")]
    [SlowData("merge-clocks", "the moves in five-siblings fit s1")]
    public async Task Only_the_copy_is_flagged(string omitted, string note)
    {
        var original = Solve("s1");

        await GradeAsync(null, ("a", Write(original)), ("b", Write(original with { Student = "s2", Answers = original.Answers.Remove(omitted) })));

        var flagged = Assert.Single(Read("out/grades.csv").Split('\n'), line => line.Contains("Other variant", StringComparison.Ordinal));
        Assert.Matches($"^b,s2,.*{note}", flagged);
    }

    [Theory]
    [InlineData("4.00", false)]
    [InlineData("", false)]
    [InlineData("4.00", true)]
    public async Task Work_for_an_unknown_item_leaves_only_that_students_cell_unchanged(string cell, bool hasOtherFile)
    {
        const string Header = "Student,ID,SIS User ID,Week 3 (77)\r\nPoints Possible,,,5.00\r\n";
        var solved = Solve("s1");
        var renamed = new Submission("week-3", "s1").With("part-1", solved.Answers["merge-clocks"]);
        (string, string)[] other = hasOtherFile ? [("c", Write(new("week-3", "s1")))] : [];
        _expectedExitCode = 4;

        var output = await GradeAsync(
            $"{Header}Ann,11,s1,{cell}\r\nBob,12,s2,1.00\r\nCy,13,s3,N/A\r\n",
            [("a", Write(renamed)), ("b", Write(Solve("s2"))), .. other]);

        Assert.Equal($"{Header}Ann,11,s1,{cell}\r\nBob,12,s2,5\r\nCy,13,s3,N/A\r\n", Read("out/gradebook.csv"));
        Assert.Contains("Not entered: Ann", output, StringComparison.Ordinal);
        Assert.Contains("Not applicable: Cy", output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Feedback_has_the_worked_solution_and_unknown_items_are_reported()
    {
        var typed = new ItemAnswer.ToQuestions(["<b>guess"]);
        var question = new AssignmentVariant(Assignment, "s1").QuestionsOf((AssignmentItem.OfQuestions)Assignment.Items[0])[0];
        _expectedExitCode = 4;

        var output = await GradeAsync(null, ("a", Write(new Submission("week-3", "s1").With("merge-clocks", typed).With("renamed", typed))));

        Assert.Contains("does not have: renamed", output, StringComparison.Ordinal);
        Assert.All(
            [question.Instruction, "<b>guess", .. question.Steps],
            text => Assert.Contains(HttpUtility.HtmlEncode(text), Read("out/replays/001-s1.html"), StringComparison.Ordinal));
    }

    [Slow]
    [Theory]
    [InlineData(10_001, 1)]
    [InlineData(257, 1 << 20)]
    public void An_archive_beyond_the_limits_is_refused(int entries, int bytes)
    {
        var content = new string('x', bytes);
        WriteArchive(Enumerable.Range(0, entries).Select(number => ($"{number}", content)));

        Assert.Contains("exceeds", Assert.Throws<GradingException>(() => SubmissionArchive.Read(GetPath("in.zip"))).Message, StringComparison.Ordinal);
    }

    private static string Write(Submission submission) => SubmissionWriter.Write(submission);

    private static Submission Solve(string student)
    {
        var variant = new AssignmentVariant(Assignment, student);
        var questions = variant.QuestionsOf((AssignmentItem.OfQuestions)Assignment.Items[0]);
        return new Submission(Assignment.Id, student)
            .With("merge-clocks", new ItemAnswer.ToQuestions([.. questions.Select(question => question.Answer)]))
            .With("five-siblings", new ItemAnswer.ToChallenge(variant.ChallengeOf((AssignmentItem.OfChallenge)Assignment.Items[1]).Solution!));
    }

    private void WriteArchive(IEnumerable<(string Name, string Text)> files)
    {
        using var archive = ZipFile.Open(GetPath("in.zip"), ZipArchiveMode.Create);
        foreach (var (name, text) in files)
        {
            using var writer = new StreamWriter(archive.CreateEntry(name, CompressionLevel.Fastest).Open());
            writer.Write(text);
        }
    }

    private Task<string> GradeAsync(string? roster, params (string Name, string Text)[] files) => GradeAsync(roster, [], files);

    private async Task<string> GradeAsync(string? roster, string[] options, params (string Name, string Text)[] files)
    {
        WriteArchive(files);
        await File.WriteAllTextAsync(GetPath("week.yaml"), Text);
        await File.WriteAllTextAsync(GetPath("roster.csv"), roster, _rosterEncoding);
        await using StringWriter output = new(), errors = new();
        string[] arguments = ["grade", GetPath("week.yaml"), GetPath("in.zip"), "--out", GetPath("out"), "--timeout", "1h", .. options];
        Assert.Equal(_expectedExitCode, await CliRunner.RunAsync(roster is null ? arguments : [.. arguments, "--roster", GetPath("roster.csv")], output, errors));
        return output.ToString();
    }

    private string GetPath(string name) => Path.Combine(_folder.Path, name);

    private string Read(string name) => File.ReadAllText(GetPath(name));
}

using System.Diagnostics;
using System.Text.Json;
using DynamoKv.Engine.Assignments;
using DynamoKv.Engine.Practice;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Cli.Grade;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Sessions.Library;
using static DynamoKv.Tests.Grading.GradingSamples;

namespace DynamoKv.Tests.Cli.Grade;

/// <summary>Tests the output, files and exit codes of the 'grade' command.</summary>
public sealed class GradeCommandTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public GradeCommandTests() => Write("task.yaml", Puzzle);

    public void Dispose() => _folder.Dispose();

    [Fact]
    public async Task Writes_one_row_and_one_replay_per_file()
    {
        Write("in/Zoë.yaml", Solution);
        Write("in/lms/=1+1.yaml", Setup + Partition);
        Write("in/Bob.yaml", Puzzle);

        var output = await RunAsync();

        Assert.Contains("Solved: 2 of 3.", output, StringComparison.Ordinal);
        var lines = Encoding.UTF8.GetString(File.ReadAllBytes(GetPath("out/grades.csv"))).Split("\r\n");
        Assert.Equal("\uFEFFfile,student,solved,points,reason,max_points,replay", lines[0]);
        Assert.Matches("^Bob.yaml,Bob,no,0,\"Assertion 'fresh' .* must fail", lines[1]);
        Assert.Equal("Zoë.yaml,Zoë,yes,1,Solved with 1 move.,1,replays/002-Zoë.html", lines[2]);
        Assert.Equal("lms/=1+1.yaml,'=1+1,yes,1,Solved with 1 move.,1,replays/003--1-1.html", lines[3]);
        Assert.Contains("const replay=", Read("out/replays/002-Zoë.html"), StringComparison.Ordinal);
        Assert.Single(ScenarioReader.Require(Read("out/replays/003--1-1.yaml")).Assertions);
    }

    [Fact]
    public async Task An_ascii_sheet_has_no_byte_order_mark()
    {
        Write("in/Bob.yaml", Solution);

        await RunAsync();

        var sheet = Encoding.UTF8.GetString(File.ReadAllBytes(GetPath("out/grades.csv")));
        Assert.StartsWith("file,", sheet, StringComparison.Ordinal);
    }

    [Fact]
    [Limit("File that grade reads")]
    public async Task Each_bad_file_gets_its_own_row()
    {
        (string Name, string Text, string Reason)[] files =
        [
            ("alias", "a: &a [x, x]\nb: [*a, *a]", "aliases are not supported"),
            ("binary", "\0\u0001\u0002\u001b[31m", "not a valid scenario"),
            ("corrupt", Solution[..^9], "not a valid scenario: line "),
            ("empty", "", "empty"),
            ("good", Solution, "Solved"),
            ("homework", "dynamokv_submission: 1", "homework page"),
            ("markup", Setup + "<script>: 1", "<script>"),
            ("other", "dynamokv: 1\nname: b\nby_hand: [{ at: 1s, pause: { node: E } }]", "another assignment"),
            ("oversized", Solution + new string('#', SubmissionFile.MaxBytes), "The limit is 1,048,576."),
            ("zip", "PK\u0003\u0004", "ZIP archive"),
        ];
        Array.ForEach(files, file => Write($"in/{file.Name}.yaml", file.Text));

        var grades = await GradeAsync();

        Assert.Equal(files.Select(file => file.Name), grades.Select(grade => grade.Student));
        Assert.Equal("good", Assert.Single(grades, grade => grade.Solved).Student);
        Assert.All(files.Zip(grades), pair =>
            Assert.Contains(pair.First.Reason, pair.Second.Reason, StringComparison.Ordinal));
        Assert.All(grades.Where(grade => !grade.Solved), grade =>
            Assert.DoesNotContain("<script>", Read($"out/{grade.Replay}"), StringComparison.Ordinal));
    }

    [Fact]
    [Slow]
    public async Task Pipes_and_links_are_not_opened()
    {
        Requires.Unix("named pipes");
        Write("in/ann.yaml", Solution);
        Directory.CreateSymbolicLink(GetPath("in/loop"), GetPath("in"));
        File.CreateSymbolicLink(GetPath("in/stolen.yaml"), GetPath("in/ann.yaml"));
        using var mkfifo = Process.Start("mkfifo", [GetPath("in/pipe.yaml")]);
        await mkfifo.WaitForExitAsync(TestContext.Current.CancellationToken);

        var grades = await GradeAsync();

        Assert.Equal([true, false, false, false], grades.Select(grade => grade.Solved));
        Assert.Contains("not a regular file", grades[2].Reason, StringComparison.Ordinal);
        Assert.Contains("symbolic link", grades[3].Reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Duplicates_are_flagged_and_keep_their_points()
    {
        Write("in/ann.yaml", Solution);
        Write("in/bob.yaml", Solution);
        Write("in/late/Ann.yaml", Setup + Partition);

        var grades = await GradeAsync();

        Assert.All(grades, grade => Assert.Equal(1, grade.Points));
        Assert.EndsWith("Duplicate: same content as ann.yaml.", grades[1].Reason, StringComparison.Ordinal);
        Assert.EndsWith("Duplicate: same student as ann.yaml.", grades[2].Reason, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Grading_again_skips_its_own_files_and_keeps_the_earlier_results()
    {
        Write("ann.yaml", Solution);
        Write("__MACOSX/._ann.yaml", "metadata");
        await RunAsync(submissions: ".");
        var first = Read("out/grades.csv");

        var output = await RunAsync(submissions: ".", options: ["--parallel", "1"]);

        Assert.Contains("not submissions: __MACOSX, out, task.yaml.", output, StringComparison.Ordinal);
        Assert.Contains("Solved: 1 of 1.", output, StringComparison.Ordinal);
        Assert.Equal((first, first), (Read("out/grades.csv"), Read("out/previous-1/grades.csv")));
    }

    [Fact]
    public async Task Homework_is_graded_by_item_for_the_student_in_the_file()
    {
        var challenge = ChallengeLibrary.BuiltIn.All.First(entry => entry.Challenge?.BreakIt is not null).Id;
        Write("task.yaml", $$"""
            dynamokv_assignment: 1
            id: week-1
            title: Week 1
            items:
              - { id: puzzle, challenge: {{challenge}}, points: 3 }
              - { id: quiz, questions: {{PracticeTopics.All[0].Id()}}, count: 2 }
            """);
        var assignment = AssignmentReader.Read(Read("task.yaml"), GradeCommand.BuiltInSources).Assignment!;
        var variant = new AssignmentVariant(assignment, "@Zoë");
        var moves = variant.ChallengeOf((AssignmentItem.OfChallenge)assignment.Items[0]).Solution!;
        var answer = variant.QuestionsOf((AssignmentItem.OfQuestions)assignment.Items[1])[0].Answer;
        var submission = new Submission("week-1", "@Zoë")
            .With("puzzle", new ItemAnswer.ToChallenge(moves))
            .With("quiz", new ItemAnswer.ToQuestions([answer, ""]));
        Write("in/a.yaml", SubmissionWriter.Write(submission));
        Write("in/b.yaml", SubmissionWriter.Write(submission with { AssignmentId = "week-2", Student = "@zoë" }));
        Write("in/c.yaml", Solution);

        await RunAsync();

        var lines = File.ReadAllLines(GetPath("out/grades.csv"));
        Assert.Equal("file,student,solved,points,reason,max_points,points_puzzle,points_quiz,replay", lines[0]);
        Assert.Matches(
            @"^a\.yaml,'@Zoë,no,3\.5,.*same student as b\.yaml.*,4,3,0\.5,replays/001--Zoë\.html$", lines[1]);
        Assert.Matches(@"^b\.yaml,'@zoë,no,0,.*'week-2'.*,4,0,0,", lines[2]);
        Assert.Matches(@"^c\.yaml,c,no,0,.*not a submission.*,4,0,0,", lines[3]);
        Assert.Matches("href=\"001--Zo%C3%AB/puzzle.html\"", Read("out/replays/001--Zoë.html"));
        Assert.Contains("const replay=", Read("out/replays/001--Zoë/puzzle.html"), StringComparison.Ordinal);
        Assert.NotNull(ScenarioReader.Read(Read("out/replays/001--Zoë/puzzle.yaml")).File);
        await Assert.ThrowsAsync<SettingException>(() => RunAsync(options: ["--allow", "disks"]));
    }

    [Fact]
    public async Task The_allow_option_accepts_restricted_moves()
    {
        Write("in/ann.yaml", Solution + "by_hand: [{ at: 1500ms, crash: { node: B, lose: disk } }]");

        Assert.False((await GradeAsync("--allow", "quorums"))[0].Solved);
        Assert.True((await GradeAsync("--allow", "quorums,disks"))[0].Solved);
    }

    [Theory]
    [InlineData("missing.yaml", "in", "does not exist")]
    [InlineData("in", "task.yaml", "Specify the assignment file first")]
    [InlineData("task.yaml", "missing", "does not exist")]
    [InlineData("task.yaml", "task.yaml", "is a file")]
    [InlineData("task.yaml", "empty", "no submissions")]
    [InlineData("task.yaml", "out", "would mix with the input")]
    [InlineData("task.yaml", "out/replays", "would mix with the input")]
    [InlineData("in/no-goal.yaml", "in", "has no goal")]
    public async Task Invalid_input_is_refused(string assignment, string submissions, string expected)
    {
        Write("in/no-goal.yaml", Setup);
        Write("out/replays/ann.yaml", Solution);
        Directory.CreateDirectory(GetPath("empty"));

        var error = await Assert.ThrowsAsync<SettingException>(() => RunAsync(assignment, submissions));

        Assert.Contains(expected, error.Message, StringComparison.Ordinal);
        Assert.Equal(Solution, Read("out/replays/ann.yaml"));
    }

    [Theory]
    [InlineData("--allow", "everything")]
    [InlineData("--timeout", "0")]
    [InlineData("--timeout", "2h")]
    public async Task Invalid_options_are_refused(string name, string value)
    {
        var error = await Assert.ThrowsAsync<SettingException>(() => RunAsync(options: [name, value]));

        Assert.StartsWith($"Invalid value '{value}' for {name}.", error.Message, StringComparison.Ordinal);
    }

    [Slow]
    [Fact]
    [Limit("Files and subfolders for grade")]
    public async Task A_folder_with_too_many_files_is_refused()
    {
        Directory.CreateDirectory(GetPath("in"));
        for (var number = 0; number <= SubmissionFolder.MaxEntries; number++)
        {
            File.OpenHandle(GetPath($"in/{number}"), FileMode.CreateNew, FileAccess.Write).Dispose();
        }

        var error = await Assert.ThrowsAsync<SettingException>(() => RunAsync());

        Assert.Contains("more than 10,000 files", error.Message, StringComparison.Ordinal);
    }

    private async Task<Row[]> GradeAsync(params string[] options)
    {
        using var json = JsonDocument.Parse(await RunAsync(options: ["--json", .. options]));
        return json.RootElement.GetProperty("grades").Deserialize<Row[]>(JsonSerializerOptions.Web)!;
    }

    // The long time limit keeps the results independent of the machine's load.
    private async Task<string> RunAsync(
        string assignment = "task.yaml", string submissions = "in", string[]? options = null)
    {
        await using StringWriter output = new(), errors = new();
        string[] arguments =
            ["grade", GetPath(assignment), GetPath(submissions), "--out", GetPath("out"), "--timeout", "1h"];
        Assert.Equal(0, await CliRunner.RunAsync([.. arguments, .. options ?? []], output, errors));
        return output.ToString();
    }

    private string GetPath(string name) => Path.Combine(_folder.Path, name);

    private string Read(string name) => File.ReadAllText(GetPath(name));

    private void Write(string name, string text)
    {
        Directory.CreateDirectory(Path.GetDirectoryName(GetPath(name))!);
        File.WriteAllText(GetPath(name), text);
    }

    private sealed record Row(string Student, bool Solved, decimal Points, string Reason, string Replay);
}

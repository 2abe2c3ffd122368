using Dapper;
using DynamoKv.Engine.Assignments;
using DynamoKv.Engine.Lessons;
using DynamoKv.Tests.Cli;
using DynamoKv.Tests.Hosting;
using DynamoKv.Tests.Storage;
using DynamoKv.Tests.Storage.Released;
using DynamoKv.Web.UI.Classrooms;
using DynamoKv.Web.UI.Classrooms.Model;
using DynamoKv.Web.UI.Course.Devices;
using DynamoKv.Web.UI.Course.Lessons;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.Released;

/// <summary>Checks that classes, homework and progress links from released versions keep their results.</summary>
public sealed class ReleasedTeachingTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public static TheoryData<string> Classes => ReleasedFiles.GetCommitsWithFile("class.csv");

    public static TheoryData<string> Assignments => ReleasedFiles.GetCommitsWithFile("assignment.yaml");

    public static TheoryData<string> Scenarios => ReleasedFiles.GetTieredCommitsWithFile("scenario-assignment.yaml");

    public static TheoryData<string> ProgressLinks => ReleasedFiles.GetCommitsWithFile("progress-link");

    public void Dispose() => _folder.Dispose();

    [Theory]
    [MemberData(nameof(Classes))]
    public async Task Restores_a_class_with_the_same_results(string commit)
    {
        var archive = ReleasedFiles.Unpack(commit, "archive.db", _folder.Path);
        await using (var database = new SqliteConnection($"Data Source={archive};Pooling=False"))
        {
            await database.ExecuteAsync("UPDATE classes SET changed_at = unixepoch() * 1000"); // Old classes expire.
        }

        await using var server = await RealServer.StartAsync($"--DynamoKv:Simulation:DataFolder={_folder.Path}");

        var classroom = Assert.Single(server.Services.GetRequiredService<ClassroomRegistry>().All);

        // Those versions also listed the steps that the only student had not reached, and counted them in the total.
        var released = ReadReleased(commit, "class.csv").TrimEnd().Split("\r\n");
        var asked = Array.FindAll(released[1..], row => !row.Contains(",not-yet,", StringComparison.Ordinal));

        // They scored an unrevealed vote too, and showed the student's choice.
        var scored = asked.Count(row => !row.Contains(",answered,", StringComparison.Ordinal));
        Assert.Equal(
            [released[0], .. asked.Select(HideUnrevealedVote).Select(row => $"{row[..row.LastIndexOf(',')]},{scored}")],
            ClassResultsCsv.Format(classroom.State).TrimStart('\uFEFF').TrimEnd().Split("\r\n"));
    }

    [Slow]
    [Theory]
    [MemberData(nameof(Assignments))]
    public Task Gives_a_submission_the_same_grade(string commit) => AssertSameGradeAsync(commit, prefix: "");

    [Theory]
    [MemberData(nameof(Scenarios))]
    public Task Gives_a_submitted_scenario_the_same_grade(string commit) => AssertSameGradeAsync(commit, "scenario-");

    [Theory]
    [MemberData(nameof(ProgressLinks))]
    public void Reads_a_progress_link_written_by_a_released_version(string commit)
    {
        var link = ReadReleased(commit, "progress-link");

        var (progress, _) = ProgressLink.Read(link);

        Assert.Equal("/" + ProgressLink.PagePath, new Uri(link).AbsolutePath);
        Assert.NotNull(progress);
        Assert.Equal(new ClassMembership("BCDFGH", "example-secret"), progress.Student);

        var lesson = progress.Lessons["n-r-w"];
        Assert.Equal(("stale", "price"), (lesson.StepIds![lesson.Progress.Step], lesson.StepIds[lesson.Progress.Reached]));
        Assert.Equal(7, lesson.Seed);
        Assert.Equal(new StepMark(Tries: 2, Choice: 0, FirstChoice: 1, IsPassed: true), lesson.Progress.Marks["still-misses"]);
        Assert.Equal(new StepMark(Tries: 3, IsShown: true), lesson.Progress.Marks["price"]);
        var moves = Assert.IsType<LessonStepAnswer.Moves>(TaskAttempts.Parse(lesson.Moves).Solved.Steps["stale"]);
        Assert.Equal((1, 16_860_000L, 6564L), (moves.Actions.Length, moves.Until.Microseconds, moves.Event));

        var challenge = progress.Challenges["stale-read"];
        Assert.Equal(4, challenge.Best);
        Assert.Equal(2, challenge.ReadAnswer()?.Moves.Length);
        Assert.Contains("thé", challenge.Answer, StringComparison.Ordinal);
    }

    private static string HideUnrevealedVote(string row) => !row.Contains(",answered,", StringComparison.Ordinal)
        ? row
        : row.Replace("\"No, she can still get `$2`\"", "", StringComparison.Ordinal)
            .Replace(",no,0,no,", ",,0,no,", StringComparison.Ordinal);

    private async Task AssertSameGradeAsync(string commit, string prefix)
    {
        var (submissions, results) = (Path.Combine(_folder.Path, "in"), Path.Combine(_folder.Path, "out"));
        var assignment = ReleasedFiles.Unpack(commit, $"{prefix}assignment.yaml", _folder.Path);
        ReleasedFiles.Unpack(commit, $"{prefix}submission.yaml", submissions);

        var exitCode = await CliRunner.RunAsync(
            ["grade", assignment, submissions, "--out", results, "--timeout", "1h"], TextWriter.Null, TextWriter.Null);

        var grades = File.ReadAllText(Path.Combine(results, "grades.csv"));
        Assert.Equal((0, ReadReleased(commit, $"{prefix}grades.csv")), (exitCode, grades));
    }

    private string ReadReleased(string commit, string kind) =>
        File.ReadAllText(ReleasedFiles.Unpack(commit, kind, _folder.Path));
}

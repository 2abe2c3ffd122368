using Dapper;
using DynamoKv.Tests.Cli;
using DynamoKv.Tests.Hosting;
using DynamoKv.Tests.Storage;
using DynamoKv.Tests.Storage.Released;
using DynamoKv.Web.UI.Classrooms.Model;
using Microsoft.Data.Sqlite;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.Released;

/// <summary>Checks that classes and homework from released versions give the results that they gave then.</summary>
public sealed class ReleasedTeachingTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public static TheoryData<string> Classes => ReleasedFiles.GetCommitsWithFile("class.csv");

    public static TheoryData<string> Assignments => ReleasedFiles.GetCommitsWithFile("assignment.yaml");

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
    public async Task Gives_a_submission_the_same_grade(string commit)
    {
        var (submissions, results) = (Path.Combine(_folder.Path, "in"), Path.Combine(_folder.Path, "out"));
        var assignment = ReleasedFiles.Unpack(commit, "assignment.yaml", _folder.Path);
        ReleasedFiles.Unpack(commit, "submission.yaml", submissions);

        var exitCode = await CliRunner.RunAsync(
            ["grade", assignment, submissions, "--out", results, "--timeout", "1h"], TextWriter.Null, TextWriter.Null);

        Assert.Equal(0, exitCode);
        Assert.Equal(ReadReleased(commit, "grades.csv"), File.ReadAllText(Path.Combine(results, "grades.csv")));
    }

    private static string HideUnrevealedVote(string row) => !row.Contains(",answered,", StringComparison.Ordinal)
        ? row
        : row.Replace("\"No, she can still get `$2`\"", "", StringComparison.Ordinal)
            .Replace(",no,0,no,", ",,0,no,", StringComparison.Ordinal);

    private string ReadReleased(string commit, string kind) =>
        File.ReadAllText(ReleasedFiles.Unpack(commit, kind, _folder.Path));
}

using DynamoKv.Benchmarks.Classrooms.Hall;
using DynamoKv.Tests.Processes;

namespace DynamoKv.Tests.Benchmarks;

/// <summary>Runs short versions of the "classroom --students" benchmark.</summary>
[Collection(ProcessCollection.Name)]
public sealed class HallBenchmarkTests
{
    private const int TurnedAwayColumn = 2;
    private const int LostVotesColumn = 3;
    private const int UpdatesColumn = 6;

    [Fact]
    public async Task A_small_class_gets_through_every_phase_of_a_lecture()
    {
        var (code, rows, errors) = await RunAsync("--students 3 --quick");

        Assert.True(code == 0, errors);
        Assert.Equal(["Arrival", "Slides", "Vote", "Lab", "Reconnect", "Lessons"], rows.Select(row => row[0]));
        Assert.All(rows, row => Assert.Equal(("0", "0"), (row[TurnedAwayColumn], row[LostVotesColumn])));
        Assert.All(rows.Where(row => row[0] != "Lab"), row => Assert.NotEqual("0", row[UpdatesColumn]));
    }

    [Fact]
    public async Task A_student_who_finds_the_class_full_fails_the_benchmark()
    {
        var (code, rows, _) =
            await RunAsync("--students 3 --quick --phases arrival --DynamoKv:Limits:MaxClassMembers=2");

        Assert.Equal((1, "1"), (code, Assert.Single(rows)[TurnedAwayColumn]));
    }

    [Theory]
    [InlineData("--quick", "--students")]
    [InlineData("--students 0", "1 to 1000")]
    [InlineData("--students 3 --phases lab,1", "'1'")]
    [InlineData("--students 3 --server missing.dll", "'missing.dll'")]
    [InlineData("--students 3 --phases", "requires a value")]
    public async Task Invalid_arguments_are_explained(string arguments, string expected)
    {
        var (code, _, errors) = await RunAsync(arguments);

        Assert.Equal(2, code);
        Assert.Contains(expected, errors.Split('\n')[0], StringComparison.Ordinal);
    }

    private static async Task<(int Code, string[][] Rows, string Errors)> RunAsync(string arguments)
    {
        using StringWriter output = new(), errors = new();
        var code = await HallCommand.RunAsync(arguments.Split(' '), output, errors);
        var lines = output.ToString().Split('\n', StringSplitOptions.RemoveEmptyEntries).Skip(2);
        return (code, [.. lines.Select(line => line.Split('|', StringSplitOptions.TrimEntries)[1..])], $"{errors}");
    }
}

using DynamoKv.Tests.Assignments;
using DynamoKv.Tests.Storage;

namespace DynamoKv.Tests.Cli;

/// <summary>Tests the 'validate' command on assignment files.</summary>
public sealed class ValidateAssignmentTests : IDisposable
{
    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("Homework 2", "Homework 3", 0, "Valid, but these items have no solution to play: unack")]
    [SlowData("lesson: n-r-w", "lesson: missing", 1, "line 10,")]
    [SlowData("par: 4", "solution: [{ wait: 1s }]", 1, "unacknowledged-write: The solution does not work.")]
    public async Task Checks_an_assignment_and_its_inline_items(string text, string edited, int code, string line)
    {
        var path = Path.Combine(_folder.Path, "homework.yaml");
        await File.WriteAllTextAsync(
            path, SampleAssignment.ExampleText.Replace(text, edited, StringComparison.Ordinal),
            TestContext.Current.CancellationToken);
        await using var output = new StringWriter();

        Assert.Equal(code, await CliRunner.RunAsync(["validate", path], output, output));
        Assert.Contains(line, output.ToString(), StringComparison.Ordinal);
    }
}

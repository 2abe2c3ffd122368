using System.Net.NetworkInformation;
using System.Text.RegularExpressions;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.RealRuns.Processes;

namespace DynamoKv.Tests.Documents;

/// <summary>
/// Runs the tutorial's console blocks on free ports, and compares the output with the page. The installation is tested
/// by .ci/packages instead.
/// </summary>
public sealed partial class TutorialTests
{
    private const string ScenarioPath = "scenarios/sloppy-quorum-looks-safe.yaml";
    private const int NodePortOffset = 1000;
    private const int UnavailableExitCode = 3;
    private const int UnknownOutcomeExitCode = 5;

    [Fact]
    public async Task Every_command_prints_what_the_tutorial_shows()
    {
        Requires.Bash();
        Requires.Program("curl");
        using var folder = new TemporaryFolder();
        Directory.CreateDirectory(Path.Combine(folder.Path, "scenarios"));
        File.Copy(Repository.GetPath(ScenarioPath), Path.Combine(folder.Path, ScenarioPath));
        var steps = ReadStepsWithFreePorts();
        var cluster = Array.FindIndex(steps, step => step.Command.StartsWith("dynamokv cluster", StringComparison.Ordinal));

        await RunWithServerAsync(steps[..cluster], folder.Path);
        Assert.True(File.Exists(Path.Combine(folder.Path, "data/tutorial/hunt/replay.html")));
        await RunWithServerAsync(steps[cluster..], folder.Path);
    }

    [Theory]
    [InlineData("milk\nIt has 2 siblings.", true)]
    [InlineData("milk,eggs\nIt has 2 siblings.", false)]
    [InlineData("milk\nIt has 3 siblings.", false)]
    [InlineData("milk", false)]
    public void Output_must_contain_every_documented_line(string output, bool matches)
    {
        var steps = TranscriptStep.ExtractFromMarkdown("```console\n$ get\nmilk\n... 2 siblings.\n```");

        Assert.Equal(matches, Assert.Single(steps).Matches(output));
    }

    private static TranscriptStep[] ReadStepsWithFreePorts()
    {
        var listeners = IPGlobalProperties.GetIPGlobalProperties().GetActiveTcpListeners();
        var ports = Enumerable.Range(0, 100).Select(_ => FreePorts.FindConsecutive(5))
            .First(range => !listeners.Any(listener => range.Contains(listener.Port - NodePortOffset)));
        var page = File.ReadAllText(Repository.GetPath("docs/tutorial.md"));
        var steps = TranscriptStep.ExtractFromMarkdown(PortRegex().Replace(page, port => $"{ports[port.Value[^1] - '0']}"))
            .ToArray();

        Assert.Equal(page.Split("\n$ ").Length - 1, steps.Length);
        // A command with a default address would reach a server that this test does not own.
        Assert.DoesNotMatch(@"\$ dynamokv (?!hunt |.*--(url|port) )", page);
        return steps;
    }

    /// <summary>Starts the server in the first step, and runs the other steps while it is up.</summary>
    private static async Task RunWithServerAsync(TranscriptStep[] steps, string folder)
    {
        using var server = new ShellProcess(steps[0].Command, folder);
        await Eventually.AssertAsync(
            () => Task.FromResult(server.HasExited || steps[0].Matches(server.Output)), $"'{steps[0].Command}' is ready");
        Assert.False(server.HasExited, server.Output);
        var output = "";
        foreach (var step in steps.Skip(1))
        {
            var command = step.Command.Replace("--context=CONTEXT", ContextRegex().Match(output).Value, StringComparison.Ordinal);
            output = await RunAsync(step with { Command = command }, folder);
        }
    }

    /// <summary>Repeats a step while nodes are reconnecting or slow. A wrong result fails immediately.</summary>
    private static async Task<string> RunAsync(TranscriptStep step, string folder)
    {
        var output = "";
        await Eventually.AssertAsync(
            async () =>
            {
                using var shell = new ShellProcess(step.Command, folder);
                var exitCode = await shell.WaitForExitCodeAsync();
                output = shell.Output;
                var isExpected = step.Excerpts.Count == 0 ? exitCode == 0 : step.Matches(output);
                Assert.True(
                    isExpected || exitCode is UnavailableExitCode or UnknownOutcomeExitCode,
                    $"'{step.Command}' exited with {exitCode} and printed:\n{output}");
                return isExpected;
            },
            $"'{step.Command}' reaches its quorum");
        return output;
    }

    [GeneratedRegex(@"\b808\d\b")]
    private static partial Regex PortRegex();

    [GeneratedRegex(@"--context=\S+")]
    private static partial Regex ContextRegex();
}

using System.Diagnostics;
using DynamoKv.Engine.Hunting.Stories;
using DynamoKv.Engine.Storage.Files;
using DynamoKv.Engine.Testing.Search;
using DynamoKv.Web.Sessions.Hosting;

namespace DynamoKv.Web.Cli.Programs;

/// <summary>Prints the result of testing a program, and writes the replay page of a failure.</summary>
internal sealed class ProgramReport(string[] commandLine, string folder, TextWriter output, TextWriter errors)
{
    private const int MaxOutputLines = 40;

    /// <summary>Returns the command's exit code.</summary>
    public int Print(ProgramVerdict verdict)
    {
        switch (verdict)
        {
            case ProgramVerdict.NoFailure(var report, var wasStopped):
                Write(output, $"{(wasStopped ? "The test was stopped. " : "")}{report}".Split('\n'));
                return ExitCodes.Success;
            case ProgramVerdict.ReplayPassed:
                Write(output, "The replay passes.");
                return ExitCodes.Success;
            case ProgramVerdict.Untested(var reason, var exit):
                Write(errors, DescribeOutput(exit));
                Write(errors, exit is { Code: not 0 } ? [$"The run fails: {exit.Describe()}", reason] : [reason]);
                return ExitCodes.Inconclusive;
            case ProgramVerdict.Failing failing:
                PrintFailure(failing);
                return ExitCodes.Failure;
            default:
                throw new UnreachableException($"Unknown verdict {verdict}.");
        }
    }

    private static IEnumerable<string> DescribeOutput(ProgramExit? exit) => exit is null
        ? []
        : [.. DescribeStream("output", exit.Output), .. DescribeStream("error output", exit.Errors)];

    private static IEnumerable<string> DescribeStream(string name, string text)
    {
        var lines = ErrorLine.Split(text);
        var heading = lines.Length > MaxOutputLines ? $"The end of the program's {name}:" : $"The program's {name}:";
        return lines is []
            ? []
            : lines.TakeLast(MaxOutputLines).Select(line => $"  {ErrorLine.Shorten(line)}").Prepend(heading);
    }

    private static void Write(TextWriter writer, params IEnumerable<string> lines)
    {
        foreach (var line in lines)
        {
            writer.WriteLine(TerminalText.Escape(line));
        }
    }

    private void PrintFailure(ProgramVerdict.Failing failing)
    {
        var (failure, result) = (failing.Failure, failing.Failure.Result);
        var programOutput = DescribeOutput((result.Exception as ProgramFailedException)?.Exit).ToList();
        var subject = failing.IsReplay ? "The replay" : FormattableString.Invariant($"Run {failure.Run:N0}");
        var faults = failure.FaultCount > 0 ? $"with {CountedNoun.Format(failure.FaultCount, "fault")}"
            : "without generated faults";
        var cause = result.Problem?.Message ?? result.Exception!.Message;
        var story = FailureStory.Format(WorldStory.Tell(result, FailureReport.MaxMessageLines, namesHolders: true));

        // The first run and a replay are for debugging the program. Otherwise, only the page has the output.
        Write(output, failure.Run == 1 ? programOutput : []);
        Write(output, $"{subject} fails {faults}: {cause}");
        Write(output, story.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line => $"  {line}"));
        string?[] notes =
        [
            failure.HasVariedLatency ? "Message latencies vary in this run, so replicas can lag behind." : null,
            failing.Caveat,
        ];
        Write(output, notes.OfType<string>());

        var option = $"--replay '{WorldCaseText.Format(failure.Case)}'";
        var path = SavePage(FailureReport.RenderPage(
            result,
            string.Join(' ', notes.OfType<string>().Prepend($"{subject} fails {faults}.")),
            string.Join('\n', programOutput.Prepend(cause).Select(TerminalText.Escape)),
            $"dynamokv test {option} -- {string.Join(' ', commandLine.Select(ShellQuoting.Quote))}",
            namesHolders: true));
        Write(output, $"Repeat it with {option}{(path is null ? "" : $", or open {path}")}.");
    }

    private string? SavePage(string page)
    {
        var path = Path.Combine(folder, "replay.html");
        try
        {
            Directory.CreateDirectory(folder);
            AtomicFile.Write(path, page);
            return path;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            Write(errors, $"Cannot write {path}: {error.Message} Choose another folder with --out.");
            return null;
        }
    }
}

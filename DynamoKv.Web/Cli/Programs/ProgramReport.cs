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
                return wasStopped ? ExitCodes.Inconclusive : ExitCodes.Success;
            case ProgramVerdict.ReplayPassed(var divergence):
                Write(output, divergence is null ? ["The replay passes."] : ["The replay passes.", divergence]);
                return ExitCodes.Success;
            case ProgramVerdict.Untested(var reason, var exit):
                Write(errors, DescribeOutput(exit));
                Write(errors, exit is { Code: not 0 } ? [$"The run fails: {DescribeEnding(exit)}", reason] : [reason]);
                return ExitCodes.Inconclusive;
            case ProgramVerdict.Failing failing:
                PrintFailure(failing);
                return ExitCodes.Failure;
            case ProgramVerdict.FailingSuite(_, var run, null):
                Write(output, DescribeOutput(run.Exit));
                Write(output, $"Run 1 fails without generated faults: {DescribeEnding(run.Exit)}");
                return ExitCodes.Failure;
            case ProgramVerdict.FailingSuite(var number, var run, { } reason):
                WriteCause(
                    FormattableString.Invariant($"Run {number:N0} fails"),
                    run.Result.Problem?.Message ?? run.Exit.Describe());
                Write(output, reason);
                return ExitCodes.Failure;
            default:
                throw new UnreachableException($"Unknown verdict {verdict}.");
        }
    }

    private static string DescribeEnding(ProgramExit exit) => new ProgramExit(exit.Code).Describe();

    private static IEnumerable<string> DescribeOutput(ProgramExit? exit) => exit is null
        ? []
        : [.. DescribeStream("output", exit.Output), .. DescribeStream("error output", exit.Errors)];

    private static IEnumerable<string> DescribeStream(string name, string text)
    {
        var lines = ErrorLine.Split(text);
        var heading = lines.Length > MaxOutputLines ? $"The end of the program's {name}:" : $"The program's {name}:";
        return lines is []
            ? []
            : lines.TakeLast(MaxOutputLines).Select(ErrorLine.Shorten).Select(Indent).Prepend(heading);
    }

    private static string Indent(string line) => $"  {line}";

    private static void Write(TextWriter writer, params IEnumerable<string> lines)
    {
        foreach (var line in lines)
        {
            writer.WriteLine(TerminalText.Escape(line));
        }
    }

    private void WriteCause(string headline, string cause)
    {
        var lines = cause.Split('\n');
        Write(output, lines is [var only] ? [$"{headline}: {only}"] : [$"{headline}:", .. lines.Select(Indent)]);
    }

    private void PrintFailure(ProgramVerdict.Failing failing)
    {
        var (failure, result) = (failing.Failure, failing.Failure.Result);
        var subject = failing.IsReplay ? "The replay" : FormattableString.Invariant($"Run {failure.Run:N0}");
        var test = failure.Case.Test is { } name ? $" in the test '{name}'" : "";
        var faults = failure.FaultCount > 0 ? $"with {CountedNoun.Format(failure.FaultCount, "fault")}"
            : "without generated faults";
        var headline = $"{subject} fails{test} {faults}";

        // Without a passing run to compare with, the report shows the end of all output.
        var wholeExit = result.Exception is ProgramFailedException { Exit: { IsCompared: false } exit } ? exit : null;
        var programOutput = DescribeOutput(wholeExit).ToList();
        var cause = result.Problem?.Message
            ?? (wholeExit is null ? result.Exception!.Message : DescribeEnding(wholeExit));
        var story = FailureStory.Format(WorldStory.Tell(result, FailureReport.MaxMessageLines, namesHolders: true));

        Write(output, programOutput);
        WriteCause(headline, cause);
        Write(output, cause.Contains('\n') ? ["What happened:"] : []);
        Write(output, story.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(Indent));
        string?[] notes =
        [
            failure.HasVariedLatency ? "Message latencies vary in this run, so replicas can lag behind." : null,
            failing.IsReplay ? result.Divergence : null,
            failing.Caveat,
        ];
        Write(output, notes.OfType<string>());

        var option = $"--replay '{WorldCaseText.Format(failure.Case)}'";
        var path = SavePage(FailureReport.RenderPage(
            result,
            string.Join(' ', notes.OfType<string>().Prepend($"{headline}.")),
            string.Join('\n', cause.Split('\n').Concat(programOutput).Select(TerminalText.Escape)),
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

using System.Diagnostics;
using DynamoKv.Engine.Hunting.Stories;
using DynamoKv.Engine.Storage.Files;
using DynamoKv.Engine.Testing;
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
                Write(output, run.Suite.LateRequest is { } late ? [late] : []);
                return ExitCodes.Failure;
            case ProgramVerdict.FailingSuite(var number, var run, { } reason):
                PrintSuiteFailure(number, run, ProgramAdvice.AddLateRequest(reason, run.Suite));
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

    private static string FormatReplayOption(WorldCase worldCase) => $"--replay '{WorldCaseText.Format(worldCase)}'";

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

        Write(output, programOutput);
        WriteCause(headline, cause);
        Write(output, cause.Contains('\n') ? ["What happened:"] : []);
        WriteStory(result);
        string?[] notes =
        [
            failure.HasVariedLatency ? "Message latencies vary in this run, so replicas can lag behind." : null,
            failing.IsReplay ? result.Divergence : null,
            result.LateRequest,
            failing.Caveat,
        ];
        Write(output, notes.OfType<string>());
        var summary = string.Join(' ', notes.OfType<string>().Prepend($"{headline}."));
        WritePage("Repeat it", failure.Case, result, summary, cause.Split('\n').Concat(programOutput));
    }

    // No test is known to fail alone, so the story is that of the most likely one.
    private void PrintSuiteFailure(int number, ProgramRun run, string reason)
    {
        var (suite, problem) = (run.Suite, run.Result.Problem);
        var headline = FormattableString.Invariant($"Run {number:N0} fails");
        var cause = problem?.Message ?? run.Exit.Describe();
        WriteCause(headline, cause);
        if (suite.Cases is not [.., var last])
        {
            Write(output, reason);
            return;
        }

        var named = problem is null ? run.FindNamedCases().FirstOrDefault() : null;
        var told = named ?? suite.Cases.FirstOrDefault(one => one.Test == suite.Focus.Case.Test) ?? last;
        var name = QuotedNames.Format([told.Test]);
        var subject = problem is not null || suite.Cases.Count == 1 ? name
            : named is null ? $"{name}, the last test (the output does not name the failed one)"
            : $"{name}, which the output names";
        if (suite.FindResult(told.Test) is not { } result)
        {
            Write(output, reason, $"The suite is too large to keep the story of {subject}.");
            Write(output, $"Rerun that test with {FormatReplayOption(told)}.");
            return;
        }

        Write(output, $"What happened in {subject}:");
        WriteStory(result);
        Write(output, reason);
        var summary = $"{headline}. This page shows {subject}. {reason}";
        WritePage("Rerun that test", told, result, summary, cause.Split('\n'));
    }

    private void WriteStory(WorldRunResult result)
    {
        var story = FailureStory.Format(WorldStory.Tell(result, FailureReport.MaxMessageLines, namesHolders: true));
        Write(output, story.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(Indent));
    }

    /// <param name="advice">The start of the last line, which has the replay option and the path of the page.</param>
    private void WritePage(
        string advice, WorldCase worldCase, WorldRunResult result, string summary, IEnumerable<string> cause)
    {
        var option = FormatReplayOption(worldCase);
        var path = SavePage(FailureReport.RenderPage(
            result,
            summary,
            string.Join('\n', cause.Select(TerminalText.Escape)),
            $"dynamokv test {option} -- {string.Join(' ', commandLine.Select(ShellQuoting.Quote))}",
            namesHolders: true));
        Write(output, $"{advice} with {option}{(path is null ? "" : $", or open {path}")}.");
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

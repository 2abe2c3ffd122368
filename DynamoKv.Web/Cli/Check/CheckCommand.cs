using System.CommandLine;
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Checking.Histories.Recorded;
using DynamoKv.Engine.Storage.Files;
using DynamoKv.Web.Cli.Run;
using DynamoKv.Web.Hosting;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Web.Cli.Check;

/// <summary>The 'check' command, which checks a history recorded from any system for consistency violations.</summary>
internal sealed class CheckCommand : OfflineCommand
{
    private const string SplitAdvice =
        "Split the history by key, keeping all operations on a key in the same file, and check each file.";

    private static readonly string[] CsvColumns =
        ["client", "call", "key", "value", "expected", "start", "end", "outcome"];

    private readonly Argument<string> _fileArgument = new("file")
    {
        Description = "The history.csv of a run, a CSV file with one row per operation, "
            + "or a Jepsen or Maelstrom history (EDN, JSON or text log).",
    };

    private readonly Option<string[]> _checksOption = CliOptions.Create("--only", "checks",
        "Run only these checks, separated by commas. Default: all checks.", ParseChecks)
        .WithCompletions(() => RecordedJudge.Kinds);

    private readonly Option<double> _maxStaleOption = CliOptions.Create("--max-stale", "share",
        "Maximum percentage of stale reads to allow, such as 0.5%. Default: 0%.", ParsePercentage);

    private readonly Option<string> _outputOption = CliOptions.CreateString("--out", "folder",
        "Write check.json and check.html, a report that shows each counterexample.");

    private readonly Option<bool> _openOption =
        CliOptions.CreateFlag("--open", "Open the report in a browser. Without --out, it is written to a temporary folder.");

    private readonly Option<bool> _jsonOption = CliOptions.CreateFlag("--json", "Print the verdicts as JSON instead of a table.");

    private readonly Option<string> _initialValueOption =
        CliOptions.CreateString("--initial", "value", "Value of every key before the history starts. Default: no value.");

    private readonly Option<bool> _nilIsUnknownOption =
        CliOptions.CreateFlag("--nil-is-unknown", "Treat the result of a read that returns no value as unknown.");

    private readonly Option<long?> _maxStepsOption = CliOptions.Create("--steps", "n",
        "Maximum search steps per key when looking for a valid operation order. Default: 10000000.", ParseSteps);

    private readonly Option<string> _formatOption = CliOptions.CreateChoice("--format", ["run", "csv", "jepsen"],
        "File format. Default: detected from the content.");

    private readonly Option<string> _timeUnitOption =
        CliOptions.CreateChoice("--unit", ["s", "ms", "us", "ns"],
            "Time unit of a CSV file, unless a column name includes one. Default: ms.");

    private readonly Option<string>[] _columnOptions =
        [.. CsvColumns.Select(column => CliOptions.CreateString(
            $"--{column}", "column", $"Name or number of the CSV column '{column}'. Default: detected from the header."))];

    public CheckCommand()
        : base("check", "Check a recorded history from any system for consistency violations.")
    {
        Add(_fileArgument);
        AddOptions(_checksOption, _maxStaleOption, _outputOption, _openOption, _jsonOption, _initialValueOption, _nilIsUnknownOption, _maxStepsOption, _formatOption, _timeUnitOption);
        AddOptions(_columnOptions);
    }

    public override string HelpNotes => $"""
        Available checks:
        {FormatList(RecordedJudge.Kinds)}

        The header of a CSV file must name the columns: client, call (read, write, delete, cas or add), key, value,
        expected (for cas), start, end and outcome (ok, fail or unknown). If a column has a different name, map it with
        the option of the same name, for example --start begun_at. Write the siblings or set elements that a read
        returned as a|b or as a list such as ["a", "b"].

        Exit codes:
          0   No check found a violation.
          1   At least one check failed.
          2   The result is unknown. For example, the file cannot be read or is too large for the available memory,
              or a check listed in --only does not apply.
        """;

    protected override string FormatArgumentCountError(ParseResult result) => result.UnmatchedTokens is [var extra, ..]
        ? $"Unexpected argument '{extra}'. The 'check' command accepts only one file at a time."
        : $"The 'check' command requires a history file. {HelpHint}";

    protected override async Task<int> ExecuteAsync(
        ParseResult result, CommandContext context, CancellationToken cancellationToken)
    {
        var file = result.GetRequiredValue(_fileArgument);
        try
        {
            return await CheckFileAsync(file, result, context);
        }
        catch (Exception error) when (error.GetBaseException() is OutOfMemoryException)
        {
            // Only the failed call referred to the history, so its memory is available again.
            await context.Error.WriteLineAsync(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"{file}: The history is too large to check in {MemoryBudget.AvailableBytes >> 20:N0} MiB of memory. "
                    + $"{SplitAdvice} You can also give the command more memory or, if the file is small, lower --steps."),
                CancellationToken.None);
            return ExitCodes.Inconclusive;
        }
    }

    private async Task<int> CheckFileAsync(string file, ParseResult result, CommandContext context)
    {
        var errors = context.Error;
        RecordedHistory recorded;
        try
        {
            recorded = RecordedHistory.Read(ReadFile(file), BindReaderOptions(result, file));
        }
        catch (RecordedHistoryException error)
        {
            await errors.WriteLineAsync($"{file}: {error.Message}");
            return ExitCodes.Inconclusive;
        }
        catch (TextEncodingException error)
        {
            await errors.WriteLineAsync(string.Create(
                CultureInfo.InvariantCulture,
                $"{file}: line {error.Line}, column {error.Column}: "
                + $"The text is {error.Cause}. Save the file as UTF-8."));
            return ExitCodes.Inconclusive;
        }

        await errors.WriteAsync(ReadingReportFormatter.Format(file, recorded));
        var checker = new RecordedJudge
        {
            Only = [.. result.GetValue(_checksOption) ?? []],
            MaxStale = result.GetValue(_maxStaleOption),
            MaxSteps = result.GetValue(_maxStepsOption),
        };
        var report = CheckReport.Create(file, recorded, checker);
        await context.Output.WriteAsync(result.GetValue(_jsonOption) ? report.ToJson() : report.ToText());
        var open = result.GetValue(_openOption);
        var folder = result.GetValue(_outputOption)
            ?? (open ? Directory.CreateTempSubdirectory("dynamokv-check-").FullName : null);
        if (folder is not null)
        {
            WritableFolder.Prepare(folder, "--out");
            AtomicFile.Write(Path.Combine(folder, "check.json"), report.ToJson());
            var page = Path.Combine(folder, "check.html");
            AtomicFile.Write(page, CheckReportHtmlRenderer.Render(report, recorded));
            if (open && !BrowserLauncher.TryOpen(page))
            {
                await errors.WriteLineAsync($"Could not start a browser. Open {page} manually.");
            }
        }

        return GetExitCode(report.Verdicts, wereRequested: !checker.Only.IsEmpty);
    }

    private RecordedHistoryOptions BindReaderOptions(ParseResult result, string file) => new()
    {
        Format = result.GetValue(_formatOption) is { } format ? Enum.Parse<RecordedFormat>(format, ignoreCase: true) : null,
        Columns = _columnOptions.Where(column => result.GetValue(column) is not null)
            .ToImmutableDictionary(column => column.Name[2..], column => result.GetRequiredValue(column)),
        Unit = result.GetValue(_timeUnitOption),
        Initial = result.GetValue(_initialValueOption),
        NothingIsUnknown = result.GetValue(_nilIsUnknownOption),
        AtRest = ReadFinalState(file),
    };

    private static string[] ParseChecks(string text)
    {
        var checks = text.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        var known = RecordedJudge.Kinds;
        if (checks.FirstOrDefault(check => !known.Contains(check)) is { } unknown)
        {
            throw new SettingException($"Unknown check '{unknown}'. "
                + SpellingSuggestions.FormatSuggestion(unknown, known, $"Available checks: {string.Join(", ", known)}."));
        }

        return checks.Length > 0 ? checks : throw new SettingException(
            $"Option --only requires at least one check name. {SpellingSuggestions.FormatHelpHint("check")}");
    }

    private static double ParsePercentage(string text) =>
        text.EndsWith('%')
        && double.TryParse(
            text.TrimEnd('%'), NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var value)
        && value <= 100
            ? value / 100
            : throw CliOptions.CreateInvalidValueError("--max-stale", text, "a percentage from 0% to 100%, such as 0.5%");

    private static long? ParseSteps(string text) =>
        long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var steps)
        && steps is >= 1 and <= 10_000_000_000
            ? steps
            : throw CliOptions.CreateInvalidValueError("--steps", text, "an integer from 1 to 10000000000");

    /// <summary>
    /// Computes the exit code. Inapplicable checks are ignored, unless the user requested them or all checks are
    /// inapplicable.
    /// </summary>
    private static int GetExitCode(IReadOnlyCollection<RecordedVerdict> checks, bool wereRequested)
    {
        var isInconclusive = checks.All(check => !check.IsAnswerable) || checks.Any(
            check => check.Verdict.Outcome == VerdictOutcome.Unknown && (check.IsAnswerable || wereRequested));
        return checks.Any(check => check.Verdict.Outcome == VerdictOutcome.Fail) ? ExitCodes.Failure
            : isInconclusive ? ExitCodes.Inconclusive
            : ExitCodes.Success;
    }

    /// <summary>Reads the final disk contents saved next to a history file, or null if there are none.</summary>
    private static string? ReadFinalState(string path) =>
        Path.GetFileName(path) == ResultsFolder.HistoryFileName
        && Path.Combine(Path.GetDirectoryName(path)!, ResultsFolder.FinalStateFileName) is var state && File.Exists(state)
            ? TextDecoding.Decode(File.ReadAllBytes(state))
            : null;

    private static byte[] ReadFile(string path)
    {
        var file = new FileInfo(path);
        if (!file.Exists)
        {
            throw new SettingException(Directory.Exists(path)
                ? $"'{path}' is a folder. Specify the history file, such as {Path.Combine(path, "history.csv")}."
                : $"The file '{path}' does not exist. {PastedCharacter.In(path)?.Advice}".TrimEnd());
        }

        return file.Length <= RecordedHistory.MaxBytes
            ? File.ReadAllBytes(path)
            : throw new SettingException(
                $"The file '{path}' is larger than the limit of {RecordedHistory.MaxBytes >> 20:N0} MiB. "
                + SplitAdvice);
    }
}

using DynamoKv.Engine.Checking.Histories.Recorded;

namespace DynamoKv.Web.Hosting.Checks;

/// <summary>What the command "check" is asked for.</summary>
/// <param name="File">The history.</param>
/// <param name="Reading">How it is read.</param>
/// <param name="Judge">What it is judged by.</param>
internal sealed record CheckArguments(string File, RecordedHistoryOptions Reading, RecordedJudge Judge)
{
    private static readonly string[] Columns = ["client", "call", "key", "value", "expected", "start", "end", "outcome"];
    private static readonly string[] Units = ["s", "ms", "us", "ns"];

    private static readonly Dictionary<string, RecordedFormat> Formats = new() { ["run"] = RecordedFormat.Run, ["csv"] = RecordedFormat.Csv, ["jepsen"] = RecordedFormat.Jepsen };

    /// <summary>The folder for the verdicts and the page; null: none is written.</summary>
    public string? Out { get; init; }

    /// <summary>Whether the page is opened in the browser.</summary>
    public bool Opens { get; init; }

    /// <summary>Whether JSON is printed in place of a table.</summary>
    public bool IsJson { get; init; }

    /// <summary>What --help says.</summary>
    public static string Help => $"""
        Check a recorded history from any system for consistency violations.

        Usage: dynamokv check <file> [options]

        The file can be the history.csv of a run, a CSV file with one row per operation, or a history.edn file from
        Jepsen or Maelstrom.

        Options:
          --only <checks>       Run only these checks, separated by commas. Default: all checks.
                                  {string.Join(", ", RecordedJudge.Kinds.Take(4))},
                                  {string.Join(", ", RecordedJudge.Kinds.Skip(4).Take(4))},
                                  {string.Join(", ", RecordedJudge.Kinds.Skip(8))}
          --max-stale <share>   Maximum percentage of stale reads to allow, such as 0.5%. Default: 0%.
          --out <folder>        Write check.json and check.html, a report that shows each counterexample.
          --open                Open the report in a browser. Without --out, it is written to a temporary folder.
          --json                Print the verdicts as JSON instead of a table.
          --initial <value>     Value of every key before the history starts. Default: no value.
          --nil-is-unknown      Treat the result of a read that returns no value as unknown.
          --steps <n>           Maximum search steps per key when looking for a valid operation order. Default: 10000000.
          --format <format>     File format: run, csv or jepsen. Default: detected from the start of the file.
          --unit <unit>         Time unit of a CSV file: s, ms, us or ns. Default: ms.

        The first line of a CSV file must name the columns: client, call (read, write, delete, cas or add), key, value,
        expected (for cas), start, end and outcome (ok, fail or unknown). If a column has a different name, map it with
        the option of the same name, for example --start begun_at.

        Exit codes:
          0   No check found a violation.
          1   At least one check failed.
          2   The result is unknown. For example, the file cannot be read, or a check listed in --only does not apply.
        """;

    /// <summary>Reads the words after the verb.</summary>
    /// <exception cref="SettingException">When a word is none that there is.</exception>
    public static CheckArguments Read(IReadOnlyList<string> words)
    {
        var order = new CheckArguments("", new RecordedHistoryOptions(), new RecordedJudge());
        for (var index = 0; index < words.Count; index++)
        {
            var word = words[index];
            order = word switch
            {
                "--json" => order with { IsJson = true },
                "--out" => order with { Out = Value() },
                "--open" => order with { Opens = true },
                "--nil-is-unknown" => order with { Reading = order.Reading with { NothingIsUnknown = true } },
                "--initial" => order with { Reading = order.Reading with { Initial = Value() } },
                "--unit" => order with { Reading = order.Reading with { Unit = One(Value(), Units) } },
                "--format" => order with { Reading = order.Reading with { Format = Formats[One(Value(), Formats.Keys)] } },
                "--only" => order with { Judge = Judging(order.Judge, only: Promises(Value())) },
                "--max-stale" => order with { Judge = Judging(order.Judge, maxStale: Share(Value())) },
                "--steps" => order with { Judge = Judging(order.Judge, steps: Steps(Value())) },
                _ when word.StartsWith("--", StringComparison.Ordinal) && Columns.Contains(word[2..]) =>
                    order with { Reading = order.Reading with { Columns = order.Reading.Columns.SetItem(word[2..], Value()) } },
                _ when word.StartsWith('-') => throw MeantWord.Refusal("check", word, [.. Switches, .. Columns.Select(column => $"--{column}")]),
                _ when order.File.Length > 0 => throw new SettingException(
                    $"Unexpected argument '{word}'. The 'check' command accepts only one file at a time."),
                _ => order with { File = word },
            };

            string Value() => index + 1 < words.Count ? words[++index]
                : throw MeantWord.MissingValue("check", word);

            string One(string value, IReadOnlyCollection<string> known) =>
                known.Contains(value) ? value
                    : throw new SettingException(
                        $"Invalid value '{value}' for {word}. Expected one of: {string.Join(", ", known)}.");
        }

        return order.File.Length > 0 ? order
            : throw new SettingException($"The 'check' command requires a history file. {MeantWord.SeeHelp("check")}");
    }

    private static readonly string[] Switches =
        ["--json", "--out", "--open", "--nil-is-unknown", "--initial", "--unit", "--format", "--only", "--max-stale", "--steps"];

    private static RecordedJudge Judging(RecordedJudge judge, IEnumerable<string>? only = null, double? maxStale = null, long? steps = null) =>
        new() { Only = only is null ? judge.Only : [.. only], MaxStale = maxStale ?? judge.MaxStale, MaxSteps = steps ?? judge.MaxSteps };

    private static string[] Promises(string text)
    {
        var promises = text.Split(',', StringSplitOptions.TrimEntries | StringSplitOptions.RemoveEmptyEntries);
        return promises.FirstOrDefault(promise => !RecordedJudge.Kinds.Contains(promise)) is { } unknown
            ? throw new SettingException($"Unknown check '{unknown}'. "
                + MeantWord.Advice(unknown, RecordedJudge.Kinds, $"Available checks: {string.Join(", ", RecordedJudge.Kinds)}."))
            : promises.Length > 0 ? promises
            : throw new SettingException($"Option --only requires at least one check name. {MeantWord.SeeHelp("check")}");
    }

    private static double Share(string text) =>
        double.TryParse(text.TrimEnd('%'), NumberStyles.AllowDecimalPoint, CultureInfo.InvariantCulture, out var share) && share <= 100 && text.EndsWith('%')
            ? share / 100
            : throw new SettingException(
                $"Invalid value '{text}' for --max-stale. Expected a percentage from 0% to 100%, such as 0.5%.");

    private static long Steps(string text) =>
        long.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var steps) && steps is >= 1 and <= 10_000_000_000
            ? steps
            : throw new SettingException($"Invalid value '{text}' for --steps. Expected an integer from 1 to 10000000000.");
}

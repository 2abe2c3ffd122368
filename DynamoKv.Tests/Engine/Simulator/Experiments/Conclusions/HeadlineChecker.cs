using System.Text.RegularExpressions;
using DynamoKv.Engine.Experiments.Impact;

namespace DynamoKv.Tests.Experiments.Conclusions;

/// <summary>Reads a headline's text, and checks it against a table whose rows differ in their quorums.</summary>
internal sealed class HeadlineChecker(ImpactTable table, Harm harm)
{
    private const string Number = @"\d(?:[\d.,]*\d)?(?:%|/s| m?s\b)?";
    private const string Amounts = $"(?:at least )?(?:(?<low>{Number}) to )?(?<high>{Number})";
    private const string Rows = @"(?:[Ww]ith [NRW] = \d(?: and [NRW] = \d)*|[Ii]n every row|[Ii]n \d+ of \d+ rows)";
    private const string Wait = "(?:p99 or )?longest wait of";
    private const string Copies = @"(?: \(\S+ keys? copied\))?";
    private const string Tail =
        $@"(?: \((?<asides>[^)]*)\))?(?:, against (?<best>.+?){Copies} (?<bestRow>{Rows}))?";

    private static readonly Dictionary<Harm, Regex> Statements = new Dictionary<Harm, string>
    {
        [Harm.LostWrites] = $"{Amounts} (?:write is|writes are) lost per run",
        [Harm.FailedWrites] = $"{Amounts} of writes fail",
        [Harm.FailedReads] = $"{Amounts} of reads fail",
        [Harm.StaleReads] = $"{Amounts} of reads are stale",
        [Harm.Siblings] = $"{Amounts} of reads return siblings",
        [Harm.WriteMedian] = $"the median write takes {Amounts}",
        [Harm.WriteLatency] = $"(?:write p99 reaches|writes wait up to|writes have a {Wait}) {Amounts}",
        [Harm.ReadMedian] = $"the median read takes {Amounts}",
        [Harm.ReadLatency] = $"(?:read p99 reaches|reads wait up to|reads have a {Wait}) {Amounts}",
        [Harm.Throughput] = $"throughput (?:is|falls to) {Amounts}",
        [Harm.Recovery] = $"the replicas are (?:not in sync within|in sync after) {Amounts}",
    }.ToDictionary(one => one.Key, one => new Regex(one.Value + Tail));

    private readonly List<ImpactRow> _covered = [];

    /// <summary>Asserts that the text is true and complete, and returns the columns that it states.</summary>
    public static List<Harm> Check(ImpactTable table, string headline, string? subhead)
    {
        var text = $"{headline} {subhead}".Trim();
        Assert.NotEqual(
            Regex.IsMatch(text, @"(?<!lost per run(?: \([^)]*\))?), against "),
            text.Contains("differs significantly", StringComparison.Ordinal));
        return [.. ImpactColumns.All.Where(column => new HeadlineChecker(table, column).CheckColumn(text))];
    }

    private bool CheckColumn(string text)
    {
        var matches = Statements[harm].Matches(text);
        Assert.InRange(matches.Count, 0, 1);
        foreach (var match in matches.ToList())
        {
            var subjects = Regex.Matches(text[..match.Index], $@"(?:^|\. |; )(?:[Bb]ut )?({Rows}), ");
            var stated = CheckRange(subjects[^1].Groups[1].Value, match);
            foreach (var aside in match.Groups["asides"].Value.Split("; ", StringSplitOptions.RemoveEmptyEntries))
            {
                CheckAside(aside, stated);
            }

            if (match.Groups["best"].Success)
            {
                CheckCell(match.Groups["best"].Value, Assert.Single(FindNamed(match.Groups["bestRow"].Value)!));
            }

            Assert.True(
                !table.Rows.Any(row => row[harm].OccursWithoutFaults)
                || match.Value.Contains("without the fault", StringComparison.Ordinal),
                text);
        }

        Assert.True(table.Rows.All(row => !row[harm].IsMarked || _covered.Contains(row)), $"{harm} in: {text}");
        return matches.Count > 0;
    }

    private List<ImpactRow> CheckRange(string subject, Match match)
    {
        var high = match.Groups["high"].Value;
        var low = match.Groups["low"].Success ? match.Groups["low"].Value : high;
        var (mildest, worst) = harm == Harm.Throughput ? (high, low) : (low, high);
        var stated = FindNamed(subject) ?? CheckCount(subject, FindAtLeastAsBad(mildest));
        Assert.Equal(mildest, Show(stated.MinBy(GetSeverity)!));
        Assert.Equal(worst, Show(stated.MaxBy(GetSeverity)!));
        Assert.Equal(worst, Show(table.Rows.MaxBy(GetSeverity)!));
        _covered.AddRange(stated);
        return stated;
    }

    private void CheckAside(string aside, List<ImpactRow> stated)
    {
        var others = Regex.Match(aside, $"^(?:at (?:least|most) ({Number})|recovery is unfinished) ({Rows})$");
        if (others.Success && FindNamed(others.Groups[2].Value) is not [_])
        {
            var rows = others.Groups[1].Success
                ? FindAtLeastAsBad(others.Groups[1].Value)
                : [.. table.Rows.Where(row => row[harm].UnrecoveredRuns > 0)];
            _covered.AddRange(CheckCount(others.Groups[2].Value, rows));
        }
        else if (Regex.Match(aside, $"^about as bad without the faults? ({Rows})$") is { Success: true } usual)
        {
            CheckCount(usual.Groups[1].Value, [.. table.Rows.Where(row => row[harm].OccursWithoutFaults)]);
        }
        else if (aside.EndsWith(" copied", StringComparison.Ordinal))
        {
            Assert.EndsWith(stated.MaxBy(row => row.Impact!.CopiedKeys)!.Impact!.CopiedKeysText!, aside);
        }
        else if (aside.StartsWith("about as bad", StringComparison.Ordinal))
        {
            Assert.All(table.Rows, row => Assert.Equal(row[harm].IsMarked, row[harm].OccursWithoutFaults));
        }
        else if (Regex.Match(aside, $"^{Amounts} (?<when>without|before) the [a-z ]+$") is { Success: true } earlier)
        {
            var values = stated.ConvertAll(row => row[harm]);
            var highest = values.Max(one => earlier.Groups["when"].Value == "before" ? one.Before : one.Baseline);
            Assert.Equal(values[0].Format(highest!.Value), earlier.Groups["high"].Value);
        }
        else if (Regex.Match(aside, $"^(.+) ({Rows}|in the other row)$") is { Success: true } other)
        {
            var rows = FindNamed(other.Groups[2].Value) ?? table.Rows.Except(stated);
            CheckCell(other.Groups[1].Value, Assert.Single(rows));
        }
        else
        {
            Assert.Matches($@"^in (up to )?{stated.Max(row => row[harm].UnrecoveredRuns)} of \d+ runs$", aside);
        }
    }

    private void CheckCell(string text, ImpactRow row)
    {
        var value = row[harm];
        string[] readings =
        [
            value.Amount!, $"a p99 of {value.Amount}", $"{value.PerRunText} per run",
            $"{value.UnrecoveredRuns} of {row.Impact!.Runs} runs",
        ];
        Assert.True(readings.Contains(text) || (value.Value == 0 && Regex.IsMatch(text, "^(none|mostly local)")), text);
        _covered.Add(row);
    }

    private List<ImpactRow> CheckCount(string words, List<ImpactRow> rows)
    {
        if (FindNamed(words) is { } named)
        {
            Assert.Equal(rows, named);
            return rows;
        }

        var total = table.Rows.Length;
        var expected = rows.Count == total ? "in every row" : $"in {rows.Count} of {total} rows";
        Assert.Equal(expected, words, ignoreCase: true);
        return rows;
    }

    private List<ImpactRow>? FindNamed(string words) => !words.StartsWith("with ", StringComparison.OrdinalIgnoreCase)
        ? null
        : [.. table.Rows.Where(row => words[5..].Split(" and ").All(
            setting => row.Cell.Label.Contains(setting, StringComparison.OrdinalIgnoreCase)))];

    private List<ImpactRow> FindAtLeastAsBad(string number)
    {
        var least = table.Rows.Where(row => !row[harm].IsRare && Show(row) == number).Min(GetSeverity);
        return [.. table.Rows.Where(row => GetSeverity(row) >= least)];
    }

    private string? Show(ImpactRow row) =>
        (row[harm].RecoveryLimit ?? row[harm].Size) is { } size ? row[harm].Format(size) : null;

    private double GetSeverity(ImpactRow row) => row[harm] switch
    {
        { UnrecoveredRuns: > 0 } => double.MaxValue,
        { IsRare: true } => 0,
        var value => value.Magnitude ?? double.MinValue,
    };
}

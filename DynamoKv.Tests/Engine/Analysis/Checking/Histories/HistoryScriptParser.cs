using System.Text.RegularExpressions;
using DynamoKv.Engine.Checking.Histories;

namespace DynamoKv.Tests.Checking.Histories;

/// <summary>
/// Parses a compact text notation for histories, such as "c1 0-10 put x milk saw bread", "c2 20-25 get x -> milk", "c2
/// 30-? delete x as d1 saw milk" and "c1 0-10 add s 5". Times are in milliseconds; "-?" marks an operation that never
/// returned and "-10!" a failure. A write's context contains the versions after "saw" and their ancestors; "blind"
/// means that the context is unknown. A read's context contains the versions returned, or those listed after "knew",
/// and their ancestors. "gone:d1" is the tombstone of delete d1.
/// </summary>
internal sealed partial class HistoryScriptParser
{
    // Each version's clock includes its own dot and its ancestors.
    private readonly Dictionary<string, VectorClock> _clocks = new(StringComparer.Ordinal);
    private readonly Dictionary<string, Dot> _dots = new(StringComparer.Ordinal);
    private readonly Dictionary<string, int> _operationCounts = new(StringComparer.Ordinal);
    private readonly List<HistoryRow> _rows = [];
    private readonly HashSet<string> _setKeys = new(StringComparer.Ordinal);

    public static History Parse(params IEnumerable<string> lines)
    {
        var script = new HistoryScriptParser();
        var matches = lines.Select(line => line.Trim()).Where(line => line.Length > 0 && line[0] != '#').Select(MatchLine).ToList();
        script._setKeys.UnionWith(matches.Where(match => match.Groups["what"].Value == "add").Select(match => match.Groups["key"].Value));
        foreach (var match in matches)
        {
            script.AddRow(match);
        }

        return History.Of(script._rows);
    }

    private static Match MatchLine(string line) =>
        OperationRegex().Match(line) is { Success: true } match ? match : throw new FormatException($"'{line}' is not a valid operation.");

    private void AddRow(Match match)
    {
        var (process, key) = (match.Groups["process"].Value, match.Groups["key"].Value);
        var number = _rows.Count + 1;
        var nth = _operationCounts[process] = _operationCounts.GetValueOrDefault(process) + 1;
        var end = match.Groups["end"].Value;
        var row = new HistoryRow
        {
            Number = number,
            Process = process,
            Operation = $"{process}-{nth}",
            Kind = ParseKind(match.Groups["what"].Value),
            Key = Key.Of(key),
            Invoked = ParseInstant(match.Groups["begin"].Value),
            Returned = end == "?" ? null : ParseInstant(end.TrimEnd('!', '?')),
            Outcome = end.EndsWith('?') ? HistoryOutcome.Info : end.EndsWith('!') ? HistoryOutcome.Fail : HistoryOutcome.Ok,
            Intended = match.Groups["meant"] is { Success: true } intended ? ParseInstant(intended.Value) : null,
            BeginLine = number * 10,
            EndLine = end == "?" ? 0 : (number * 10) + 5,
        };
        _rows.Add(row.IsWrite ? BuildWriteRow(row, match) : BuildReadRow(row, match));
    }

    private static HistoryKind ParseKind(string keyword) =>
        keyword switch { "get" => HistoryKind.Read, "put" => HistoryKind.Write, "add" => HistoryKind.Add, _ => HistoryKind.Delete };

    private HistoryRow BuildWriteRow(HistoryRow row, Match match)
    {
        var name = match.Groups["value"].Value;
        if (row.Kind == HistoryKind.Add)
        {
            return row with { Written = new HistoryValue(name) };
        }

        var id = $"{row.Key}/{name}";
        var past = BuildClock(row.Key, match.Groups["saw"].Value);
        var dot = GetOrCreateDot(id);
        _clocks[id] = past.Including(dot);
        return row with
        {
            Written = new HistoryValue(row.Kind == HistoryKind.Delete ? null : name, dot),
            Context = match.Groups["blind"].Success ? null : past,
        };
    }

    private HistoryRow BuildReadRow(HistoryRow row, Match match)
    {
        string[] returned = [.. SplitNames(match.Groups["shown"].Value).Where(name => name != "nothing")];
        if (_setKeys.Contains(row.Key.Text))
        {
            return row with { Seen = [.. returned.Select(name => new HistoryValue(name))], Context = VectorClock.Empty };
        }

        return row with
        {
            Seen = [.. returned.Select(name => new HistoryValue(IsTombstone(name) ? null : name, GetOrCreateDot($"{row.Key}/{StripTombstonePrefix(name)}")))],
            Context = BuildClock(row.Key, match.Groups["knew"].Success ? match.Groups["knew"].Value : string.Join(' ', returned)),
        };
    }

    // Each write uses a distinct actor, so a vector clock identifies an exact set of writes.
    private Dot GetOrCreateDot(string id)
    {
        if (!_dots.TryGetValue(id, out var dot))
        {
            _dots.Add(id, dot = new Dot(new VersionActor(new NodeId($"w{_dots.Count + 1}"), 1), 1));
        }

        return dot;
    }

    private VectorClock BuildClock(Key key, string names)
    {
        var clock = VectorClock.Empty;
        foreach (var id in SplitNames(names).Where(name => name != "nothing").Select(name => $"{key}/{StripTombstonePrefix(name)}"))
        {
            clock = clock.Merge(_clocks.GetValueOrDefault(id) ?? VectorClock.Empty.Including(GetOrCreateDot(id)));
        }

        return clock;
    }

    private static string[] SplitNames(string text) => text.Split(' ', StringSplitOptions.RemoveEmptyEntries);

    private static bool IsTombstone(string name) => name.StartsWith("gone:", StringComparison.Ordinal);

    private static string StripTombstonePrefix(string name) => IsTombstone(name) ? name["gone:".Length..] : name;

    private static Instant ParseInstant(string milliseconds) =>
        Instant.After(TimeSpan.FromMilliseconds(double.Parse(milliseconds, CultureInfo.InvariantCulture)));

    [GeneratedRegex(
        @"^(?<process>\S+)\s+(?<begin>[\d.]+)-(?<end>[\d.]*[!?]?)\s+(?<what>get|put|delete|add)\s+(?<key>\S+)(?:\s+as)?"
        + @"(?:\s+(?!->|saw\b|blind\b|meant\b)(?<value>\S+))?"
        + @"(?:\s+->\s+(?<shown>(?:(?!knew\b|meant\b)\S+\s*)+))?(?:\s*knew\s+(?<knew>(?:(?!meant\b)\S+\s*)+))?"
        + @"(?:\s+saw\s+(?<saw>(?:(?!meant\b)\S+\s*)+))?(?<blind>\s+blind)?(?:\s*meant\s+(?<meant>[\d.]+))?$")]
    private static partial Regex OperationRegex();
}

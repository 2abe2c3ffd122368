// Tests that the notation of a Jepsen history does not affect its verdicts.
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Checking.Histories.Recorded;

namespace DynamoKv.Tests.Checking.Histories.Recorded;

public sealed class JepsenSpellingTests
{
    private const int HistoryCount = 150;

    private static readonly Func<Entry[], string>[] Spellings =
    [
        entries => $"; a comment\n[{Join(entries, "\r\n ", ToEdn)}]",
        entries => $"({Join(entries, ",", ToEdn)})",
        entries => $"[{Join(entries[..1], " ", ToEdn)}]\n[{Join(entries[1..], " #_{:type :ok} ", ToEdn)}]",
        entries => Join(entries, "\n{:process :nemesis, :type :info}\n", entry => $"#jepsen.history.Op{ToEdn(entry)}"),
        entries => Join(entries, "\n", entry =>
            ToEdn(entry).Replace(":process ", ":process :c", StringComparison.Ordinal)),
        entries => Join(entries, "\n", entry => $"{{:time {entry.Noise}000, {ToEdn(entry)[1..]}"),
        entries => $"[{Join(entries, ",", ToJson)}]",
        entries => $"\uFEFF[\n  {Join(entries, ",\n  ", ToJson)}\n]\n",
        entries => Join(entries, "\n", ToJson),
        entries => Join(entries, "\n", entry => ToLog(entry, "\t") + (entry.Type == "info" ? "\ttimed\nout" : "")),
        entries => Join(entries, "\n", entry => $"INFO  jepsen.util - {ToLog(entry, "   ")}"),
        entries => Join(entries, "\nWARN [12:00:01,5] node n1 - jepsen.db slow\n", entry =>
            $"INFO [12:00:01,5] jepsen worker 9 - jepsen.util {ToLog(entry, "\t")}"),
        entries => Join(entries, "\n", entry =>
            $"12:00:01,5{{GMT}}\tINFO\t[worker 9] jepsen.util: {ToLog(entry, "\t")}"),
    ];

    [Slow]
    [Fact]
    public void Every_spelling_of_a_jepsen_history_gets_the_same_verdicts()
    {
        var outcomes = new HashSet<(string, VerdictOutcome)>();
        for (var seed = 0UL; seed < HistoryCount; seed++)
        {
            var entries = Generate(new DeterministicRandom(seed));
            var expected = Judge(Join(entries, "\n", entry => ToEdn(entry with { Noise = 0 })));
            outcomes.UnionWith(expected.Select(verdict => (verdict.Kind, verdict.Outcome)));
            foreach (var text in Spellings.Select(spell => spell(entries)))
            {
                Assert.True(expected.SequenceEqual(Judge(text)), $"Seed {seed} gets other verdicts as:\n{text}");
            }
        }

        Assert.Superset(
            new HashSet<(string, VerdictOutcome)>
            {
                ("linearizable", VerdictOutcome.Pass), ("linearizable", VerdictOutcome.Fail),
                ("set_complete", VerdictOutcome.Pass), ("set_complete", VerdictOutcome.Fail),
            },
            outcomes);
    }

    private static (string Kind, VerdictOutcome Outcome, long Breaches)[] Judge(string text) =>
    [
        .. new RecordedJudge().Check(RecordedHistoryHelpers.Parse(text))
            .Select(one => (one.Kind, one.Verdict.Outcome, (long)one.Verdict.ViolationCount)),
    ];

    // Three clients use two registers or two sets. Most reads return the latest write, and the others are stale.
    private static Entry[] Generate(DeterministicRandom random)
    {
        var isSet = random.NextBool(0.3);
        List<int>[] written = [[], []];
        var (entries, pending) = (new List<Entry>(), new Entry?[3]);
        for (var step = 0; step < 30; step++)
        {
            var (client, noise) = (random.NextInt32(pending.Length), random.NextInt32(1_000));
            if (pending[client] is not { } invoked)
            {
                var function = step >= 1 && random.NextBool(0.5) ? "read" : isSet ? "add" : "write";
                int[] values = function == "read" ? [] : [step];
                entries.Add(pending[client] = new Entry(client, "invoke", function, step % 2, values, false, noise));
                continue;
            }

            pending[client] = null;
            var type = random.NextBool(0.8) ? "ok" : noise % 2 == 0 ? "fail" : "info";
            var entry = invoked with { Type = type, Noise = noise };
            if (entry is { Type: "ok", Function: "read" })
            {
                var visible = written[entry.Key].SkipLast(random.NextBool(0.2) ? 1 : 0);
                entry = entry with { Values = [.. isSet ? visible : visible.TakeLast(1)], IsSet = isSet };
            }
            else if (entry.Type != "fail")
            {
                written[entry.Key].AddRange(entry.Values);
            }

            entries.Add(entry);
        }

        return [.. entries];
    }

    private static string Join(Entry[] entries, string separator, Func<Entry, string> format) =>
        string.Join(separator, entries.Select(format));

    private static string ToEdn(Entry entry) =>
        $"{{:process {entry.Client}, :type :{entry.Type}, :f :{entry.Function}, :value {FormatEdnValue(entry)}}}";

    private static string ToLog(Entry entry, string gap) =>
        $"{entry.Client}{gap}:{entry.Type}{gap}:{entry.Function}{gap}{FormatEdnValue(entry)}";

    private static string FormatEdnValue(Entry entry)
    {
        var values = string.Join(' ', entry.Shuffled.Select(value =>
            entry.Noise % 3 == 0 ? $"{{:id {value}, :tags #{{a b}}}}" : $"{{ :tags #{{b,a}} :id {value}N }}"));
        return $"[{entry.Key} {(entry.IsSet ? $"#{{{values}}}" : values.Length == 0 ? "nil" : values)}]";
    }

    private static string ToJson(Entry entry)
    {
        var values = string.Join(',', entry.Shuffled.Select(value => entry.Noise % 3 == 0
            ? $$"""{"id":{{value}},"tag":"é"}"""
            : $$"""{ "tag": "\u00e9", "id": {{value}}.0 }"""));
        var result = entry.IsSet ? $"[{values}]" : values.Length == 0 ? "null" : values;
        return $$"""{"type":"{{entry.Type}}","f":"{{entry.Function}}","key":{{entry.Key}},"value":{{result}},"""
            + $$""" "process":{{entry.Client}}}""";
    }

    /// <summary>An entry of a history. <c>Noise</c> selects among equivalent ways to write it.</summary>
    private sealed record Entry(int Client, string Type, string Function, int Key, int[] Values, bool IsSet, int Noise)
    {
        public IEnumerable<int> Shuffled => Values.OrderBy(value => value * Noise % 7);
    }
}

// Tests that every supported spelling of a CSV history or latency sample is read like the clean file.
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Checking.Histories.Recorded;
using DynamoKv.Engine.Experiments.Published;
using DynamoKv.Tests.Checking.Histories.Recorded;

namespace DynamoKv.Tests.Tables;

public sealed class CsvSpellingTests
{
    private const int SeedCount = 300;

    private static readonly (string Suffix, decimal PerMillisecond)[] Units =
        [("", 1), ("_ms", 1), (" (s)", 0.001m), ("_us", 1_000), (" time [\u00B5s]", 1_000), ("Nanos", 1_000_000)];

    [Slow]
    [Fact]
    public void Every_spelling_of_a_history_gives_the_same_operations_and_verdicts()
    {
        var outcomes = new HashSet<VerdictOutcome>();
        for (var seed = 0ul; seed < SeedCount; seed++)
        {
            var random = new DeterministicRandom(seed);
            var operations = CreateOperations(random);
            var clean = RecordedHistoryHelpers.Parse(RecordedHistoryHelpers.CsvHeader + string.Concat(operations.Select(
                one => $"{one.Client},{one.Call},{one.Key},{string.Join('|', one.Values)},"
                    + $"{one.Start},{one.End},{one.Outcome}\n")));
            var text = SpellHistory(operations, new RandomCsvDialect(random));

            Assert.Equal($"{text}\n{Describe(clean)}", $"{text}\n{Describe(RecordedHistoryHelpers.Parse(text))}");
            outcomes.UnionWith(new RecordedJudge().Check(clean).Select(one => one.Verdict.Outcome));
        }

        Assert.Equal(3, outcomes.Count);
    }

    [Fact]
    public void Every_spelling_of_a_latency_sample_gives_the_same_latencies()
    {
        for (var seed = 0ul; seed < SeedCount; seed++)
        {
            var random = new DeterministicRandom(seed);
            var dialect = new RandomCsvDialect(random);
            var (suffix, perMillisecond) = dialect.Pick(Units);
            var names = dialect.Pick<string[]>(
                ["write", "ack", "read", "reply"], ["Write", "Acknowledgement", "Read", "Response"]);
            long?[][] rows = [.. Enumerable.Range(0, 6).Select(row => Array.ConvertAll(
                names, _ => row > 0 && random.NextBool(0.2) ? (long?)null : random.NextInt32(5_000_000)))];
            var text = dialect.Write(
                [.. names.Select(name => name + suffix)],
                rows.Select(row => Array.ConvertAll(
                    row,
                    cell => cell is { } us ? dialect.FormatNumber(us * perMillisecond / 1_000) : dialect.Missing)));

            var legs = LatencySamples.Read(text, LatencyCsvOptions.Default).Legs;

            Assert.All(legs, (leg, column) =>
                Assert.Equal(rows.Select(row => row[column]).OfType<long>().Order(), leg.Microseconds.AsEnumerable()));
        }
    }

    private static List<Operation> CreateOperations(DeterministicRandom random)
    {
        List<Operation> operations = [new("c0", "add", "set", ["e"], 0, 1, "ok")];
        for (var index = 1; index < 12; index++)
        {
            var key = random.NextBool(0.7) ? "x" : "set";
            var call = random.NextBool(0.5) ? "read" : key == "set" ? "add" : random.NextBool(0.8) ? "write" : "delete";
            var written = operations.Where(one => one.Key == key && one.Call != "read").SelectMany(one => one.Values);
            string[] values = call == "read" ? [.. written.Where(_ => random.NextBool(0.6))]
                : call == "delete" ? []
                : [$"v{index}"];
            var outcome = random.NextBool(0.8) ? "ok" : random.NextBool(0.5) ? "fail" : "unknown";
            var end = outcome == "unknown" ? (int?)null : (index * 400) + random.NextInt32(900);
            operations.Add(new Operation($"c{index % 3}", call, key, values, index * 400, end, outcome));
        }

        return operations;
    }

    private static string SpellHistory(List<Operation> operations, RandomCsvDialect dialect)
    {
        var (suffix, perMillisecond) = dialect.Pick(Units);
        var usesTimestamps = suffix.Length == 0 && dialect.Pick(true, false);
        string[] header =
        [
            dialect.Pick("client", "Process", "thread_id"), dialect.Pick("call", "OP", "Method"), "Key", "value",
            dialect.Pick("start", "Begin") + suffix, dialect.Pick("end", "returned") + suffix,
            dialect.Pick("outcome", "status", "Result"),
        ];
        return dialect.Write(header, operations.Select(one => (string[])
        [
            one.Client, one.Call, one.Key,
            one.Call == "read" ? SpellList(one.Values) : one.Values.FirstOrDefault(dialect.Missing),
            SpellTime(one.Start), SpellTime(one.End),
            dialect.Pick(one.Outcome, one.Outcome switch { "ok" => "200", "fail" => "412", _ => "503" }),
        ]));

        string SpellList(string[] values) =>
            values.Length == 0 ? dialect.Pick(dialect.Missing, "[]", "{}") : dialect.Pick(
            string.Join(dialect.Pick("|", " | ", ",", "; ", " "), values),
            $"[{string.Join(dialect.Pick(", ", " "), values)}]",
            $"[\"{string.Join("\",\"", values)}\"]",
            $"('{string.Join("', '", values)}',)",
            $"{{{string.Join(',', values)}}}",
            $"#{{{string.Join(' ', values)}}}");

        string SpellTime(int? milliseconds)
        {
            var (minutes, offset) = dialect.Pick((0, "Z"), (60, "+01"), (60, "+0100"), (-210, "-03:30"), (0, " UTC"));
            var format = dialect.Pick("yyyy-MM-ddTHH:mm:ss.fff", "yyyy-MM-dd HH:mm:ss,ffffff", "yyyyMMddTHHmmss.fff");
            return milliseconds is not { } time ? dialect.Missing
                : !usesTimestamps ? dialect.FormatNumber(time * perMillisecond)
                : new DateTime(2026, 2, 28, 23, 59, 58, DateTimeKind.Utc).AddMinutes(minutes).AddMilliseconds(time)
                    .ToString(format, CultureInfo.InvariantCulture) + offset;
        }
    }

    private static string Describe(RecordedHistory recorded) => string.Join(
        '\n',
        recorded.History.Rows.Select(RecordedHistoryHelpers.FormatRow).Concat(
            new RecordedJudge().Check(recorded)
                .Select(one => $"{one.Kind} {one.Verdict.Outcome} {one.Verdict.ViolationCount}")));

    private sealed record Operation(
        string Client, string Call, string Key, string[] Values, int Start, int? End, string Outcome);
}

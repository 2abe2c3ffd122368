// Runs every checker on the handwritten histories in Checking/Histories/corpus. Each file lists its expected verdicts.
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Checking.Histories.Sessions;

namespace DynamoKv.Tests.Checking.Histories;

public sealed class HistoryCorpusTests
{
    private static readonly string CorpusFolder = Repository.GetPath("DynamoKv.Tests/Engine/Analysis/Checking/Histories/corpus");

    public static TheoryData<string> HistoryNames { get; } =
        [.. Directory.EnumerateFiles(CorpusFolder, "*.txt")
            .Select(path => Path.GetFileNameWithoutExtension(path))
            .Order(StringComparer.Ordinal)];

    [Theory]
    [MemberData(nameof(HistoryNames))]
    public void Every_checker_returns_the_verdict_listed_in_the_corpus_file(string name)
    {
        var lines = ReadCorpusFile(name);
        var history = ParseHistory(lines);
        var verdicts = TestHistoryCheckers.All.Select(checker => checker.Check(history)).ToArray();

        Assert.Equal(GetExpectedCheckers(lines, "fail:"), GetCheckersWithOutcome(verdicts, VerdictOutcome.Fail));
        Assert.Equal(GetExpectedCheckers(lines, "unknown:"), GetCheckersWithOutcome(verdicts, VerdictOutcome.Unknown));
    }

    [Theory]
    [MemberData(nameof(HistoryNames))]
    public void A_failing_history_no_longer_fails_once_its_counterexample_is_removed(string name)
    {
        var history = ParseHistory(ReadCorpusFile(name));
        foreach (var checker in TestHistoryCheckers.All)
        {
            var verdict = checker.Check(history);
            if (verdict.Outcome != VerdictOutcome.Fail)
            {
                continue;
            }

            Assert.NotEmpty(verdict.Witness);
            Assert.NotEmpty(verdict.Lines);
            Assert.All(verdict.Example, row => Assert.Contains(row.Operation, verdict.Sentence, StringComparison.Ordinal));
            Assert.NotEqual(VerdictOutcome.Fail, checker.Check(history.Without(verdict.Witness)).Outcome);
        }
    }

    [Fact]
    public void The_corpus_has_a_passing_and_a_failing_history_for_every_checker()
    {
        var histories = HistoryNames.Select(name => ParseHistory(ReadCorpusFile(name.Data))).ToArray();
        foreach (var checker in TestHistoryCheckers.All)
        {
            var outcomes = histories.Select(history => checker.Check(history).Outcome).ToHashSet();
            Assert.Contains(VerdictOutcome.Fail, outcomes);
            Assert.Contains(VerdictOutcome.Pass, outcomes);
        }
    }

    [Fact]
    public void A_failing_verdict_is_formatted_as_a_full_sentence()
    {
        var history = HistoryScriptParser.Parse("c1 0-10 put cart milk", "c2 26-30 get cart -> nothing");

        Assert.Equal(
            "linearizable: fail: Read c2-1 returned no value for 'cart', "
            + "although put c1-1 ('milk') was acknowledged 16.0 ms before the read began (events 10, 15, 20, 25).",
            TestHistoryCheckers.All[0].Check(history).ToString());
    }

    [Theory]
    [InlineData("milk", VerdictOutcome.Pass)]
    [InlineData("bread", VerdictOutcome.Unknown)]
    public void A_timed_out_write_makes_the_verdict_unknown_only_if_its_value_is_read(string readValue, VerdictOutcome outcome)
    {
        var rows = HistoryScriptParser.Parse(
            "c1 0-10 put x tea", "c1 20-25 get x -> tea", "c1 30-40 put x milk saw tea", "c1 50-? put x bread",
            $"c2 60-65 get x -> {readValue}").Rows;
        var history = History.Of(rows.Select(row => row.IsOk ? row : row with { Written = new HistoryValue("bread"), Context = null }));

        Assert.Equal(outcome, new SessionChecker(SessionGuarantee.WritesFollowReads).Check(history).Outcome);
        Assert.Equal(outcome, new SessionChecker(SessionGuarantee.MonotonicWrites).Check(history).Outcome);
    }

    private static string[] ReadCorpusFile(string name) => File.ReadAllLines(Path.Combine(CorpusFolder, $"{name}.txt"));

    private static History ParseHistory(string[] lines) => HistoryScriptParser.Parse(lines.Where(line => !IsExpectation(line)));

    private static bool IsExpectation(string line) =>
        line.StartsWith("fail:", StringComparison.Ordinal) || line.StartsWith("unknown:", StringComparison.Ordinal);

    private static string GetExpectedCheckers(string[] lines, string prefix) =>
        lines.FirstOrDefault(line => line.StartsWith(prefix, StringComparison.Ordinal))?[prefix.Length..].Trim() ?? "";

    private static string GetCheckersWithOutcome(HistoryVerdict[] verdicts, VerdictOutcome outcome) =>
        string.Join(", ", verdicts.Where(verdict => verdict.Outcome == outcome).Select(verdict => verdict.Checker));
}

using DynamoKv.Engine.Challenges;
using static DynamoKv.Tests.Challenges.ChallengeFiles;

namespace DynamoKv.Tests.Challenges;

/// <summary>Tests the errors for invalid challenge files, and the manual that describes the format.</summary>
public sealed class ChallengeReaderTests
{
    [Theory]
    [InlineData("stale-read", "dynamokv_challenge: 1", "dynamokv_challenge: 2", "line 2,")]
    [InlineData("stale-read", "tokens: 8", "tokens: many", "scenario.cluster.ring.tokens")]
    [InlineData("stale-read", "  settle: 0", "  repeat: 2", "Remove 'sweep' and 'repeat'")]
    [InlineData("stale-read", "  settle: 0", "  workload: { clients: 1, keys: { placement: per_seed } }", "placement'")]
    [InlineData("stale-read", "assertion: fresh", "assertion: frsh", "Unknown assertion 'frsh'")]
    [InlineData("stale-read", "answered, op: put, via: D }\n", "as_predicted }\n", "too slow")]
    [InlineData("stale-read", "max_moves: 12", "max_moves: 101", "100")]
    [InlineData("stale-read", "max_moves: 12", "max_moves: 2", "Raise 'max_moves'")]
    [InlineData("stale-read", "max_moves: 12", "par: 4", "the size of 'solution' is 3")]
    [InlineData("stale-read", "keys: [\"cart:you\"]", "keys: [a, b, c, d, e, f, g, h, i, j, k]", "1 to 10")]
    [InlineData("stale-read", "keys: [\"cart:you\"]", "keys: [a, a]", "different keys")]
    [InlineData("stale-read", "value: milk }", "value: milk, via: Z }", "Setup move 1 cannot be played")]
    [InlineData("fresh-reads", "runs: 30", "runs: 201", "200")]
    [InlineData("fresh-reads", "start: sloppy", "start: loose", "'start' must be one of")]
    [InlineData("fresh-reads", "cluster.quorum.r,", "cluster.quorum.q,", "Unknown field 'q'")]
    [InlineData("fresh-reads", "assertion: fresh", "assertion: frsh", "Unknown assertion 'frsh'")]
    [InlineData("fresh-reads", "{ w: 3,", "{ w: 4,", "'4' is not a choice for 'w'")]
    [InlineData("fresh-reads", "budget.op: put", "budget.op: pot", "In a variant:")]
    [InlineData("fresh-reads", "assert.budget.op", "assert.bugdet.op", "Invalid path")]
    [Limit("Challenge file")]
    public void Reports_an_invalid_file(string name, string original, string replacement, string reason)
    {
        var (challenge, problems) = ChallengeReader.Read(Edit(name, original, replacement));

        Assert.Null(challenge);
        Assert.Contains(reason, problems[0].ToString(), StringComparison.Ordinal);
    }

    [Fact]
    public void Refuses_a_large_cluster_before_playing_its_setup()
    {
        var nodes = string.Join(", ", Enumerable.Range(0, ChallengeGrammar.MaxNodes + 1).Select(index => $"n{index}"));
        var text = Edit("five-siblings", "  cluster:\n", $"  cluster:\n    nodes: [{nodes}]\n");

        Assert.Contains("at most 30 nodes", ChallengeReader.Read(text).Problems[0].Reason, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("")]
    [InlineData("[1, 2]")]
    [InlineData("break_it: [")]
    [InlineData("dynamokv_challenge: 1\nid: a\ntitle: a\ntext: a\nscenario: { dynamokv: 1, name: a }")]
    [InlineData("scenario: { cluster: { nodes: 7 } }\nbreak_it: { keys: [[]] }\nfix_it: 1\nvariants: [1]")]
    public void Reports_text_that_is_not_a_challenge(string text) =>
        Assert.NotEmpty(ChallengeReader.Read(Encoding.UTF8.GetBytes(text)).Problems);

    [Slow]
    [Fact]
    public async Task The_examples_in_the_manual_work()
    {
        var examples = File.ReadAllText(Repository.GetPath("docs/teach/write-a-challenge.md")).Split("```yaml\n")[1..];

        Assert.Equal(2, examples.Length);
        foreach (var example in examples)
        {
            var (challenge, token) = (Parse(example.Split("```")[0]), TestContext.Current.CancellationToken);
            Assert.Empty(await ChallengeTrial.FindProblemsAsync(challenge, Judge, token));
        }
    }

    [Fact]
    public void The_manual_names_every_field()
    {
        var manual = File.ReadAllText(Repository.GetPath("docs/teach/write-a-challenge.md"));
        var sections = ChallengeGrammar.File.Mappings.Concat(BreakItGrammar.Rules.Mappings)
            .Concat(FixItGrammar.Rules.Mappings);

        Assert.All(
            sections.SelectMany(section => section.Fields),
            field => Assert.Contains($"| `{field.Name}` |", manual, StringComparison.Ordinal));
    }
}

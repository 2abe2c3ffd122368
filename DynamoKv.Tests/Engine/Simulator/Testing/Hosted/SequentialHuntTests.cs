using DynamoKv.Engine.Testing.Hosted;
using DynamoKv.Engine.Testing.Search;

namespace DynamoKv.Tests.Testing.Hosted;

/// <summary>Tests that the default hunt finds the typical mistakes of a program without concurrent requests.</summary>
public sealed class SequentialHuntTests
{
    private const int DefaultRuns = 200;

    [Slow]
    [Theory]
    [InlineData("first sibling")]
    [InlineData("last sibling")]
    [InlineData("no context")]
    [InlineData("no removal marker")]
    [InlineData("repeated addition")]
    public void Nine_of_ten_seeds_find_a_mistake(string mistake) =>
        Assert.InRange(
            Enumerable.Range(1, 10).Count(seed => Hunt(seed, one => Enroll(one, mistake)) is not null), 9, 10);

    [Slow]
    [Fact]
    public void The_correct_program_passes() => Assert.Null(Hunt(1, one => Enroll(one, mistake: "")));

    // Returns the number of the run that fails.
    private static int? Hunt(int seed, Func<SequentialProgram, bool> program) =>
        new WorldSearch(TestClusterScenario.Parse(null) with { Seed = (ulong)seed })
            .FindFailure(DefaultRuns, (worldCase, _) => SequentialProgram.Run(worldCase, program))?.Run;

    // Three students join a course, and one leaves it. The entry "-ann" marks that Ann has left.
    private static bool Enroll(SequentialProgram program, string mistake)
    {
        Change(roster => [.. roster, "ann"]);
        program.Cluster.EndSetup();
        string[] students = ["bob", "eve", "joe"];
        var joined = Array.FindAll(students, name => Change(roster =>
            [.. roster, mistake == "repeated addition" && roster.Contains(name) ? $"{name} again" : name]));
        var hasLeft = Change(roster => mistake == "no removal marker" ? roster.Except(["ann"]) : [.. roster, "-ann"]);
        program.Cluster.Settle();
        var final = Merge(program.Read("course")!.Value.Values);
        return joined.All(final.Contains)
            && (!hasLeft || !final.Contains("ann") || final.Contains("-ann"))
            && !final.Any(entry => entry.EndsWith("again", StringComparison.Ordinal));

        bool Change(Func<string[], IEnumerable<string>> change) => program.Update(
            "course", siblings => string.Join(',', change(Merge(siblings))), sendsContext: mistake != "no context");

        string[] Merge(string[] siblings)
        {
            var used = mistake switch
            {
                "first sibling" => siblings.Take(1),
                "last sibling" => siblings.TakeLast(1),
                _ => siblings,
            };
            return [.. used.SelectMany(value => value.Split(',')).Distinct()];
        }
    }
}

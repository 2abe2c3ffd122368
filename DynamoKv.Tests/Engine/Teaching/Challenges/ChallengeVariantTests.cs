using DynamoKv.Engine.Challenges;
using DynamoKv.Engine.Lessons.Checks;
using static DynamoKv.Tests.Challenges.ChallengeFiles;

namespace DynamoKv.Tests.Challenges;

/// <summary>Tests that variants change a challenge's names but not its solution's structure.</summary>
public sealed class ChallengeVariantTests
{
    private static readonly Challenge StaleRead = Load("stale-read");

    // Students' submissions depend on this mapping, so it must not change between releases.
    [Fact]
    public void A_variant_is_stable_and_its_text_follows_its_names()
    {
        var variant = ChallengeVariant.Create(StaleRead, ulong.MaxValue);

        Assert.Equal("cart:you-180 DABCE", $"{variant.BreakIt!.Keys[0]} {string.Concat(OrderOf(variant, 0))}");
        Assert.Contains($"`{variant.BreakIt.Keys[0]}`", variant.Text, StringComparison.Ordinal);
        Assert.Contains($"Nodes {OrderOf(variant, 0)[3]} and", variant.Hints[1], StringComparison.Ordinal);
    }

    [Fact]
    public async Task Changing_only_the_key_of_a_copied_answer_usually_fails()
    {
        var solved = 0;
        for (var number = 1UL; number <= 20; number++)
        {
            var variant = ChallengeVariant.Create(StaleRead, number);
            var copy = StaleRead.Solution!.ToText()
                .Replace("cart:you", variant.BreakIt!.Keys[0].Text, StringComparison.Ordinal);
            solved += (await JudgeAsync(variant, copy)).IsSolved ? 1 : 0;
        }

        Assert.InRange(solved, 0, 4);
    }

    [Fact]
    public async Task A_handout_without_the_solution_has_the_same_variants()
    {
        var handout = Parse(ReadText("stale-read").Split("  solution:")[0] + "  par: 3");

        var verdict = await JudgeAsync(
            ChallengeVariant.Create(handout, 7), ChallengeVariant.Create(StaleRead, 7).Solution!);

        Assert.Equal((null, 3, true), (handout.Solution, handout.Par, verdict.IsSolved));
    }

    [Fact]
    public void All_keys_follow_the_same_swap_of_nodes()
    {
        var original = Parse(Edit("stale-read", "keys: [\"cart:you\"]", "keys: [\"cart:you\", wishes]"));

        var variant = ChallengeVariant.Create(original, 1);

        var swap = OrderOf(original, 0).Zip(OrderOf(variant, 0)).ToDictionary();
        Assert.Equal(OrderOf(original, 1).Select(node => swap[node]), OrderOf(variant, 1));
        Assert.Empty(variant.BreakIt!.Keys.Intersect(original.BreakIt!.Keys));
    }

    [Theory]
    [InlineData("keys", false)]
    [InlineData("none", true)]
    public void A_file_can_keep_the_roles_of_its_nodes(string scope, bool keepsKey)
    {
        var variant = ChallengeVariant.Create(Parse(Edit("stale-read", "  pace:", $"  vary: {scope}\n  pace:")), 1);

        Assert.Equal(OrderOf(StaleRead, 0), OrderOf(variant, 0));
        Assert.Equal(keepsKey, variant.BreakIt!.Keys[0] == StaleRead.BreakIt!.Keys[0]);
    }

    [Fact]
    public void A_renamed_vector_clock_stays_sorted()
    {
        var original = Parse(Edit(
            "five-siblings", "answered, op: get, versions: 5",
            "clock, key: 'cart:team', clock: '[(A,1),(B,2),(C,3),(D,4),(E,5)]'"));

        var variant = ChallengeVariant.Create(original, 1);

        var entries = OrderOf(original, 0).Zip(OrderOf(variant, 0), (was, now) => $"({now},{was[0] - 'A' + 1})");
        Assert.Equal(
            $"[{string.Join(',', entries.Order(StringComparer.Ordinal))}]",
            Assert.IsType<ClockCheck>(variant.BreakIt!.Goals[0].Check).Text);
    }

    [Fact]
    public void A_variant_keeps_the_permits_that_an_assignment_added()
    {
        var widened = StaleRead with { BreakIt = StaleRead.BreakIt! with { Permits = [RestrictedMove.Disks] } };

        Assert.Equal([RestrictedMove.Disks], ChallengeVariant.Create(widened, 1).BreakIt!.Permits);
    }

    private static string[] OrderOf(Challenge challenge, int key) =>
    [
        .. HashRing.Build(challenge.Scenario.Cluster.Members, challenge.Scenario.Cluster.Ring)
            .PreferenceListOf(challenge.BreakIt!.Keys[key], 5).Select(node => node.Value),
    ];
}

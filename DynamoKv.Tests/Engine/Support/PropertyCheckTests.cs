using System.Text.RegularExpressions;
using CsCheck;

namespace DynamoKv.Tests;

/// <summary>Tests that properties see repeatable inputs, and that a failure is shrunk and can be repeated.</summary>
public sealed partial class PropertyCheckTests
{
    [Fact]
    public void Fixed_seeds_are_the_same_on_every_machine_and_fresh_seeds_differ()
    {
        Assert.Equal([5233867921861946426UL, 7790052220313775828UL], PropertyCheck.DrawSeeds(2, freshMultiplier: null));
        Assert.Equal(12, PropertyCheck.DrawSeeds(2, 3).Union(PropertyCheck.DrawSeeds(2, 3)).Count());
    }

    [Fact]
    public void Every_input_follows_from_its_own_seed()
    {
        var inputs = Gen.Long.Array[3];
        List<long[]> seen = [];

        PropertyCheck.Run(inputs, seen.Add, [1, 2, 3]);

        Assert.Equal(new ulong[] { 1, 2, 3 }.Select(seed => inputs.Generate(new PCG(1, seed), null, out _)), seen.TakeLast(3));
    }

    [Fact]
    public void A_failure_is_shrunk_and_prints_the_seed_that_repeats_it()
    {
        var inputs = Gen.Int[0, 1_000_000];
        List<int> failing = [];

        var error = Assert.Throws<CsCheckException>(() => inputs.ForAll(number =>
        {
            failing.AddRange(number >= 10 ? [number] : []);
            return number < 10;
        }));

        var seed = SeedRegex().Match(error.Message).Groups[1].Value;
        Assert.Equal(failing.Min(), inputs.Generate(PCG.Parse(seed), null, out _));
    }

    [Fact]
    public void A_failure_that_does_not_repeat_is_still_reported()
    {
        var calls = 0;

        Assert.Throws<CsCheckException>(() => Gen.Int.ForAll(_ => ++calls != 5));
    }

    [Theory]
    [InlineData("0")]
    [InlineData("yes")]
    public void An_invalid_multiplier_is_refused(string text) =>
        Assert.Throws<FormatException>(() => PropertyCheck.ParseMultiplier(text));

    [GeneratedRegex("""seed: ?"([^"]+)"|CsCheck_Seed=(?<1>[\w-]+)""")]
    private static partial Regex SeedRegex();
}

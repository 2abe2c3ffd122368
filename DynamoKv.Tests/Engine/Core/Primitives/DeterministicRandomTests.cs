// Tests the seeded random number generator, the engine's only source of randomness.
using CsCheck;

namespace DynamoKv.Tests.Primitives;

public sealed class DeterministicRandomTests
{
    // The golden values come from an independent Python implementation of xoshiro256**, seeded by four SplitMix64
    // steps.
    [Theory]
    [InlineData(0UL, 0x99ec5f36cb75f2b4, 0xbf6e1f784956452a, 0x1a5f849d4933e6e0, 0x6aa594f1262d2d2c)]
    [InlineData(1UL, 0xb3f2af6d0fc710c5, 0x853b559647364cea, 0x92f89756082a4514, 0x642e1c7bc266a3a7)]
    [InlineData(42UL, 0x15780b2e0c2ec716, 0x6104d9866d113a7e, 0xae17533239e499a1, 0xecb8ad4703b360a1)]
    [InlineData(ulong.MaxValue, 0x8f5520d52a7ead08, 0xc476a018caa1802d, 0x81de31c0d260469e, 0xbf658d7e065f3c2f)]
    public void Seeded_sequence_matches_the_golden_values(
        ulong seed, ulong first, ulong second, ulong third, ulong fourth)
    {
        var random = new DeterministicRandom(seed);
        Assert.Equal(
            [first, second, third, fourth],
            new[] { random.NextUInt64(), random.NextUInt64(), random.NextUInt64(), random.NextUInt64() });
    }

    // A stream's seed is the XxHash64 of its name, keyed by the parent seed. The golden values come from an independent
    // Python implementation.
    [Theory]
    [InlineData("network", 0x3f81a0593825ea97)]
    [InlineData("faults", 0x574f2bfffb3d9cb6)]
    public void Named_stream_matches_the_golden_values(string streamName, ulong first) =>
        Assert.Equal(first, new DeterministicRandom(42).Stream(streamName).NextUInt64());

    [Fact]
    public void Named_stream_is_independent_of_earlier_draws()
    {
        var random = new DeterministicRandom(7);
        var early = random.Stream("faults");
        random.NextUInt64();
        Assert.Equal(early.NextUInt64(), random.Stream("faults").NextUInt64());
    }

    // 27.9 is the 99.9% critical value of the chi-squared distribution with 9 degrees of freedom. The seed is fixed.
    [Fact]
    public void Bounded_integers_are_uniformly_distributed()
    {
        var random = new DeterministicRandom(2026);
        var counts = new int[10];
        for (var i = 0; i < 100_000; i++)
        {
            counts[random.NextInt32(10)]++;
        }

        Assert.InRange(counts.Sum(count => Math.Pow(count - 10_000, 2) / 10_000), 0, 27.9);
    }

    [Fact]
    public void NextInt32_stays_below_its_bound() =>
        Gen.Select(Gen.ULong, Gen.Int[1, int.MaxValue]).ForAll((seed, bound) =>
            Assert.InRange(new DeterministicRandom(seed).NextInt32(bound), 0, bound - 1));

    [Theory]
    [InlineData(0)]
    [InlineData(-1)]
    public void NextInt32_rejects_a_non_positive_bound(int bound) =>
        Assert.Throws<ArgumentOutOfRangeException>(() => new DeterministicRandom(1).NextInt32(bound));

    [Fact]
    public void NextDouble_is_uniform_on_the_unit_interval()
    {
        var random = new DeterministicRandom(11);
        var fractions = Enumerable.Range(0, 100_000).Select(_ => random.NextDouble()).ToArray();
        Assert.InRange(fractions.Min(), 0, 0.001);
        Assert.InRange(fractions.Max(), 0.999, Math.BitDecrement(1.0));
        Assert.InRange(fractions.Average(), 0.496, 0.504);
        Assert.InRange(fractions.Average(fraction => Math.Pow(fraction - 0.5, 2)) * 12, 0.98, 1.02);
    }

    [Fact]
    public void NextBool_returns_true_with_the_given_probability()
    {
        var random = new DeterministicRandom(5);
        Assert.DoesNotContain(Enumerable.Range(0, 10_000), _ => random.NextBool(0));
        Assert.DoesNotContain(Enumerable.Range(0, 10_000), _ => !random.NextBool(1));
        Assert.InRange(Enumerable.Range(0, 100_000).Count(_ => random.NextBool(0.1)), 9_700, 10_300);
    }

    [Fact]
    public void NextBool_consumes_exactly_one_random_number()
    {
        var choosing = new DeterministicRandom(3);
        var drawing = new DeterministicRandom(3);
        choosing.NextBool(0);
        drawing.NextUInt64();
        Assert.Equal(drawing.NextUInt64(), choosing.NextUInt64());
    }
}

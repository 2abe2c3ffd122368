// Tests the delta-encoded list of nondecreasing numbers.
using CsCheck;

namespace DynamoKv.Tests.Primitives;

public sealed class DeltaEncodedListTests
{
    [Fact]
    public void Delta_encoded_list_returns_each_number_as_it_was_added() =>
        Gen.OneOf(Gen.Long[0, 3], Gen.Long[120, 20_000], Gen.Long[0, 1L << 50]).Array[0, 100].ForAll(deltas =>
        {
            var (numbers, all) = BuildFromDeltas(deltas);

            Assert.Equal(all, Enumerable.Range(0, numbers.Count).Select(index => numbers[index]));
            Assert.Equal(all.LastOrDefault(), numbers.Last);
        });

    [Fact]
    public void Appending_to_a_copy_does_not_affect_the_original_list() =>
        Gen.Select(Gen.Long[0, 300].Array[1, 100], Gen.Int[0, 100]).ForAll((deltas, part) =>
        {
            var (numbers, all) = BuildFromDeltas(deltas);
            var count = Math.Min(part, all.Length);

            var own = numbers.SharePrefix(count);
            own.Add(1_000_000);
            numbers.Add(2_000_000);

            Assert.Equal([.. all[..count], 1_000_000], Enumerable.Range(0, own.Count).Select(index => own[index]));
            Assert.Equal([.. all, 2_000_000], Enumerable.Range(0, numbers.Count).Select(index => numbers[index]));
        });

    [Theory]
    [InlineData(-1)]
    [InlineData(2)]
    [InlineData(16)]
    public void Indexer_throws_for_an_out_of_range_index(int index)
    {
        var (numbers, _) = BuildFromDeltas([4, 5]);

        Assert.Throws<ArgumentOutOfRangeException>(() => numbers[index]);
    }

    private static (DeltaEncodedList Numbers, long[] All) BuildFromDeltas(long[] deltas)
    {
        var (numbers, all) = (new DeltaEncodedList(), new List<long>());
        foreach (var step in deltas)
        {
            all.Add(numbers.Last + step);
            numbers.Add(all[^1]);
        }

        return (numbers, [.. all]);
    }
}

using DynamoKv.Engine.Hunting.Shrinking;

namespace DynamoKv.Tests.Hunting;

/// <summary>Tests delta debugging of lists.</summary>
public sealed class ListShrinkerTests
{
    [Fact]
    public async Task Finds_the_needed_items_of_a_long_list_in_few_tests()
    {
        var tests = 0;

        var result = await ShrinkAsync(1_000, items => ++tests > 0 && items.Contains(17) && items.Contains(803));

        Assert.Equal<int>([17, 803], result);
        Assert.InRange(tests, 1, 80);
    }

    [Theory]
    [InlineData(0)]
    [InlineData(1)]
    [InlineData(9)]
    public async Task Removes_everything_if_no_item_is_needed(int length) =>
        Assert.Empty(await ShrinkAsync(length, _ => true));

    [Fact]
    public async Task No_single_item_can_be_removed_even_if_failures_are_not_monotonic()
    {
        for (var modulus = 2; modulus < 40; modulus++)
        {
            bool Fails(ImmutableArray<int> items) => items.Length > 2 && items.Sum() % modulus == 190 % modulus;

            var result = await ShrinkAsync(20, Fails);

            Assert.True(Fails(result));
            Assert.DoesNotContain(result, item => Fails(result.Remove(item)));
        }
    }

    private static Task<ImmutableArray<int>> ShrinkAsync(int length, Func<ImmutableArray<int>, bool> fails) =>
        ListShrinker.ShrinkAsync<int>([.. Enumerable.Range(0, length)], items => ValueTask.FromResult(fails(items)));
}

// Compares WriteSet with plain sets of integers.
using CsCheck;
using DynamoKv.Engine.Checking;

namespace DynamoKv.Tests.Checking;

public sealed class WriteSetTests
{
    private static readonly Gen<int[]> NumberArrays = Gen.Int[0, 300].Array[0, 40];

    [Fact]
    public void A_write_set_behaves_like_a_set_of_integers() =>
        Gen.Select(NumberArrays, NumberArrays).ForAll((left, right) =>
        {
            var (leftSet, rightSet) = (CreateSet(left), CreateSet(right));
            var missing = right.Except(left).Order().ToArray();
            Assert.Equal(missing.Length == 0 ? null : missing[0], leftSet.FindFirstMissing(rightSet));
            Assert.Equal(missing.Length == 0, leftSet.IsSupersetOf(rightSet));

            var both = leftSet.Clone();
            both.UnionWith(rightSet);
            Assert.Equal(left.Union(right).Count(), both.Count);
            Assert.All(left, number => Assert.True(leftSet.Contains(number)));
            Assert.Equal(left.Distinct().Count(), leftSet.Count);
        });

    [Fact]
    public void Clear_removes_all_writes()
    {
        var set = CreateSet([1, 64, 200]);
        set.Clear();
        Assert.Equal(0, set.Count);
        Assert.False(set.Contains(64));
    }

    private static WriteSet CreateSet(int[] numbers)
    {
        var set = new WriteSet();
        foreach (var number in numbers)
        {
            set.Add(number);
        }

        return set;
    }
}

// The ring of a batch's newest lines, beside a search through all of them.
using DynamoKv.Tests.Ring;
using DynamoKv.Web.Api;

namespace DynamoKv.Tests.Api;

public sealed class RecentLinesTests
{
    [Theory]
    [InlineData(1)]
    [InlineData(5)]
    [InlineData(64)]
    public void A_line_finds_the_last_one_with_its_hash_as_far_back_as_lines_may_be_under_way(int most)
    {
        var (one, twin) = KeyTwins.Find();
        Key[] keys = [one, twin, .. Enumerable.Range(0, most).Select(number => Key.Of($"other-{number}"))];
        var (recent, all, random) = (new RecentLines(most), new List<BatchStep>(), new DeterministicRandom(60));
        while (all.Count < 5_000)
        {
            var key = keys[random.NextInt32(keys.Length)];
            var expected = all[Math.Max(0, all.Count - most)..].FindLast(step => step.Line!.Key.GetHashCode() == key.GetHashCode());
            all.Add(new BatchStep(1, new BatchLine(OperationKind.Get, key, null, null)));

            Assert.Same(expected, recent.Add(key, all[^1]));
        }
    }
}

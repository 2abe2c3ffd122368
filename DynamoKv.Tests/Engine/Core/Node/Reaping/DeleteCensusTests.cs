using DynamoKv.Engine.Node.Reaping;

namespace DynamoKv.Tests.Node.Reaping;

/// <summary>Tests the cutoff for more deletes than the sample can hold.</summary>
public sealed class DeleteCensusTests
{
    private const int Limit = 200_000;

    public enum DeleteTimes
    {
        Equal,
        InKeyOrder,
        Alternating,
        RandomOverDays,
    }

    [Theory]
    [InlineData(DeleteTimes.Equal, 10_000)]
    [InlineData(DeleteTimes.Equal, 2 * Limit)]
    [InlineData(DeleteTimes.InKeyOrder, 10_000)]
    [InlineData(DeleteTimes.Alternating, 10_000)]
    [InlineData(DeleteTimes.RandomOverDays, 10_000)]
    public void The_cutoff_keeps_the_limit_within_two_percent(DeleteTimes times, int excess)
    {
        var deletes = CreateDeletes(times, Limit + excess);
        var census = new DeleteCensus();
        deletes.ForEach(census.Add);

        var cutoff = Assert.NotNull(census.FindCutoff(Limit));

        Assert.InRange(deletes.Count(delete => delete.IsAfter(cutoff)), Limit * 0.98, Limit * 1.02);
        Assert.InRange(census.SampleSize, DeleteCensus.MaxSampleSize / 3, DeleteCensus.MaxSampleSize);
    }

    [Fact]
    public void There_is_no_cutoff_at_the_limit()
    {
        var census = new DeleteCensus();
        CreateDeletes(DeleteTimes.InKeyOrder, Limit).ForEach(census.Add);

        Assert.Null(census.FindCutoff(Limit));
    }

    private static List<DeleteRank> CreateDeletes(DeleteTimes times, int count)
    {
        var random = new DeterministicRandom(1);
        return [.. Enumerable.Range(0, count).Select(n => DeleteRank.Create(Key.Of($"key-{n}"), GetTime(n)))];

        Instant GetTime(int number) => times switch
        {
            DeleteTimes.Equal => Instant.Zero,
            DeleteTimes.InKeyOrder => new Instant(number),
            DeleteTimes.Alternating => new Instant(number % 2),
            _ => Instant.After(TimeSpan.FromDays(3) * random.NextDouble()),
        };
    }
}

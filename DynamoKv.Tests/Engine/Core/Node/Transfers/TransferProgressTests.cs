// Tests the persisted progress record and the rate meter of a transfer.
using CsCheck;
using DynamoKv.Engine.Node.Transfers;

namespace DynamoKv.Tests.Node.Transfers;

public sealed class TransferProgressTests
{
    private static readonly Gen<Key?> CursorGenerator = Gen.String[Gen.Char['a', 'ž'], 0, 40]
        .Select(text => text.Length == 0 ? (Key?)null : Key.Of(text));

    [Fact]
    public void Transfer_progress_round_trips_through_its_encoding() =>
        Gen.Select(Gen.Long, Gen.ULong, CursorGenerator, Gen.Long, Gen.Bool).ForAll((epoch, move, cursor, keys, isDone) =>
        {
            var progress = new TransferProgress(epoch, move, cursor, keys, isDone);
            Assert.Equal(progress, TransferProgress.Decode(progress.Encode()));
        });

    [Fact]
    public void Decoding_returns_null_for_a_truncated_record_or_an_unknown_version()
    {
        var encoded = new TransferProgress(1, 2, Key.Of("key"), 3, IsDone: false).Encode();
        Assert.Null(TransferProgress.Decode([]));
        Assert.Null(TransferProgress.Decode(encoded.AsSpan(0, 25)));
        encoded[0] = 2;
        Assert.Null(TransferProgress.Decode(encoded));
    }

    [Fact]
    public void Transfer_rate_is_a_moving_average_that_decays_to_zero()
    {
        var meter = new RateMeter();
        Assert.Equal((0, 0), meter.GetRates(AtSecond(10)));
        for (var second = 10; second < 20; second++)
        {
            meter.Record(AtSecond(second), keys: 100, bytes: 1_000);
        }

        Assert.Equal((100, 1_000), meter.GetRates(AtSecond(19)));
        Assert.Equal((60, 600), meter.GetRates(AtSecond(21)));
        Assert.Equal((0, 0), meter.GetRates(AtSecond(30)));
    }

    [Fact]
    public void Rate_excludes_the_time_before_the_first_sample()
    {
        var meter = new RateMeter();
        meter.Record(AtSecond(10), keys: 100, bytes: 1_000);
        Assert.Equal((100, 1_000), meter.GetRates(AtSecond(10)));
        Assert.Equal((50, 500), meter.GetRates(AtSecond(11)));
    }

    private static Instant AtSecond(int seconds) => Instant.After(TimeSpan.FromSeconds(seconds));
}

// Tests estimating a peer's clock offset from a single request and response.
using DynamoKv.Web.Sessions.Monitoring;

namespace DynamoKv.Tests.Live;

public sealed class ClockOffsetEstimateTests
{
    [Theory]
    [InlineData(5_000, 10, 5_000, 5)]
    [InlineData(-5_000, 10, -5_000, 5)]
    [InlineData(3, 10, 0, 8)]
    [InlineData(-10, 10, 0, 15)]
    public void Offset_is_applied_only_when_it_exceeds_the_round_trip_uncertainty(int ahead, int roundTrip, int correction, int error) => Assert.Equal(
        new ClockOffsetEstimate(Milliseconds(correction), Milliseconds(error)), ClockOffsetEstimate.FromRoundTrip(Milliseconds(ahead), Milliseconds(roundTrip)));

    [Fact]
    public void True_offset_is_within_the_error_bound_for_asymmetric_delays()
    {
        var random = new DeterministicRandom(7);
        for (var trial = 0; trial < 1_000; trial++)
        {
            var (offset, outbound, inbound) = (random.NextInt32(200) - 100, 1 + random.NextInt32(50), 1 + random.NextInt32(50));
            var reading = ClockOffsetEstimate.FromRoundTrip(Milliseconds(offset + outbound - ((outbound + inbound) / 2.0)), Milliseconds(outbound + inbound));
            Assert.InRange((Milliseconds(offset) - reading.Offset).Duration(), TimeSpan.Zero, reading.Uncertainty);
        }
    }

    private static TimeSpan Milliseconds(double count) => TimeSpan.FromMilliseconds(count);
}

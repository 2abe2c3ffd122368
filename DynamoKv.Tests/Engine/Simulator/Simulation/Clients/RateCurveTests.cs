using CsCheck;
using DynamoKv.Engine.Simulation.Clients;
using DynamoKv.Engine.Simulation.Runtime.Workloads;
using static DynamoKv.Tests.Simulation.Clients.ClientTestHelpers;
using static DynamoKv.Tests.Simulation.SimulationTestHelpers;

namespace DynamoKv.Tests.Simulation.Clients;

/// <summary>Checks time-varying request rates against numerical integration and observed arrivals.</summary>
public sealed class RateCurveTests
{
    private const int EndMs = 12_000;

    private static readonly Gen<ClientPace.Open> PaceGenerator =
            Gen.Select(
                Gen.Int[1, 90], Gen.Int[1, 3000], Gen.Int[0, 90], Gen.Int[0, 2000], Gen.Int[0, 90], Gen.Int[0, 2000],
                Gen.Int[2, 5000])
        .Select(
        (first, at, second, over, third, later, every) => new ClientPace.Open(first)
        {
            Changes = [new RateChange(Ms(at), second, Ms(over)), new RateChange(Ms(at + over + later), third, Ms(later))],
            Bursts = every % 2 == 0 ? new RateBursts(Ms(every), Ms(every / 2), 120) : null,
        });

    /// <summary>
    /// The test integrates the rate in 1 ms steps. An operation must arrive each time the integral reaches a whole
    /// number.
    /// </summary>
    [Slow]
    [Fact]
    public void Arrival_times_match_the_integral_of_the_rate() => PaceGenerator.ForAll(
        pace =>
        {
            var curve = new RateCurve(pace);
            var (sum, next) = (0.0, curve.FindArrivalTime(0, 1, EndMs * 1000.0));
            var arrivals = 0;
            for (var time = 0; time < EndMs; time++)
            {
                for (; next is { } at && at < (time + 1) * 1000.0; next = curve.FindArrivalTime(at, 1, EndMs * 1000.0))
                {
                    arrivals++;
                    Assert.InRange(arrivals, sum - 1e-6, sum + GetExpectedArrivals(pace, time) + 1e-6);
                }

                sum += GetExpectedArrivals(pace, time);
            }

            Assert.InRange(arrivals, sum - 1.001, sum + 1e-6);
        },
        iter: 200);

    [Fact]
    public void Request_rate_follows_bursts_ramps_and_periods_of_zero_load()
    {
        using var run = RunClientScenario(CreateClientScenario(SteadyLoad with
        {
            Pace = new ClientPace.Open(100) { Changes = [new RateChange(Ms(1000), 0), new RateChange(Ms(2000), 50, Ms(1000))], Bursts = new RateBursts(Ms(3500), Ms(100), 1000) },
        }));
        int CountBetween(double from, double to) => run.ClientRecords.Count(record => record.Intended >= AtMs(from) && record.Intended < AtMs(to));

        Assert.InRange(CountBetween(0, 1000), 70, 130);
        Assert.Equal(0, CountBetween(1000, 2000));
        Assert.InRange(CountBetween(2000, 3000), 10, 40);
        Assert.InRange(CountBetween(3500, 3600), 70, 130);
    }

    [Theory]
    [InlineData("changes: [ { at: 5s, to: 9/s, over: 2s }, { at: 6s, to: 1/s } ]", "change at 6s starts before")]
    [InlineData("changes: [ { at: 5s, to: -1 } ]", "0 and 1000000 operations per second, but it is -1")]
    [InlineData("bursts: { every: 1s, for: 1s, to: 9/s }", "less than 'every'")]
    [InlineData("bursts: { every: 1us, for: 0.5us, to: 9/s }", "'every' must be at least 1ms")]
    [InlineData("bursts: { every: 5s, for: 1s, to: 0 }", "bursts: The rate must be greater than 0")]
    [InlineData("closed: true", "workload.rate: Specify either 'open'")]
    public void Rejects_invalid_rate_changes_and_bursts(string rateFields, string problem) => Assert.Contains(
        problem, Scenarios.SampleScenarios.GetParseErrors($"dynamokv: 1\nname: x\nworkload: {{ clients: 1, rate: {{ open: 5/s, {rateFields} }} }}"), StringComparison.Ordinal);

    // Returns the expected arrivals in one millisecond. The trapezoidal rule is exact here because the rate has
    // breakpoints only at whole milliseconds.
    private static double GetExpectedArrivals(ClientPace.Open pace, int time) =>
        (GetRateAt(pace, time) + GetRateAt(pace, time + 0.999_999)) / 2 / 1000;

    private static double GetRateAt(ClientPace.Open pace, double time)
    {
        if (pace.Bursts is { } bursts && time >= bursts.Every.TotalMilliseconds && time % bursts.Every.TotalMilliseconds < bursts.For.TotalMilliseconds)
        {
            return bursts.To;
        }

        var rate = pace.PerSecond;
        foreach (var change in pace.Changes.Where(change => change.At.TotalMilliseconds <= time))
        {
            var part = change.Over == TimeSpan.Zero ? 1 : Math.Min(1, (time - change.At.TotalMilliseconds) / change.Over.TotalMilliseconds);
            rate += (change.To - rate) * part;
        }

        return rate;
    }
}

using DynamoKv.Web.Hosting.ScenarioNodes;

namespace DynamoKv.Tests.Hosting.ScenarioNodes;

/// <summary>Tests the measurement of the timer resolution that a real run reports on Windows.</summary>
public sealed class PreciseWaitTests
{
    [Fact]
    public void Measured_resolution_ignores_a_partial_interval_and_a_stall()
    {
        var time = new ManualTimeProvider();
        var outliers = new Queue<int>([3, 500]);

        var resolution = PreciseWait.MeasureResolution(
            time, _ => time.Advance(TimeSpan.FromMilliseconds(outliers.TryDequeue(out var next) ? next : 16)));

        Assert.Equal(TimeSpan.FromMilliseconds(16), resolution);
    }
}

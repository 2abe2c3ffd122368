// Tests detecting the end of a busy period, which is when a node releases memory.
using DynamoKv.Web.Hosting.Telemetry;

namespace DynamoKv.Tests.Hosting.Telemetry;

public sealed class LoadEndDetectorTests
{
    [Theory]
    [InlineData("1 1 1", "")] // There was never any load.
    [InlineData("200 1 1", "1")]
    [InlineData("200 50 50 1 1", "3")] // The load decreases but does not end.
    [InlineData("200 1 50 1 200 200 1", "1 6")]
    public void Detects_the_end_of_a_busy_period_exactly_once(string allocated, string ends)
    {
        var (load, totalBytes) = (new LoadEndDetector(busyBytes: 100, quietBytes: 10, quietInputs: 5), 0L);

        var seen = allocated.Split(' ').Select(bytes => load.HasLoadEnded(totalBytes += long.Parse(bytes, CultureInfo.InvariantCulture), inputs: 0)).ToArray();

        Assert.Equal(ends, string.Join(' ', seen.Select((hasEnded, look) => (hasEnded, look)).Where(one => one.hasEnded).Select(one => one.look)));
    }

    [Fact]
    public void A_busy_period_continues_while_inputs_keep_arriving()
    {
        var load = new LoadEndDetector(busyBytes: 100, quietBytes: 10, quietInputs: 5);

        Assert.Equal([false, false, true], [load.HasLoadEnded(200, inputs: 50), load.HasLoadEnded(201, inputs: 55), load.HasLoadEnded(202, inputs: 59)]);
    }
}

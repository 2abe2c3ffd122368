using DynamoKv.Engine.Hunting;
using DynamoKv.Web.Cli.Hunt;

namespace DynamoKv.Tests.Cli.Hunt;

/// <summary>Tests the progress lines of the 'hunt' command.</summary>
public sealed class HuntProgressPrinterTests
{
    [Theory]
    [InlineData(false, "Searching: 1,200 runs, 120 per second, 30 s left\n")]
    [InlineData(true, "\rSearching: 1,200 runs, 120 per second, 30 s left\e[K\r\e[K")]
    public void Progress_is_printed_once_per_interval(bool isTerminal, string expected)
    {
        var time = new ManualTimeProvider();
        using var output = new StringWriter { NewLine = "\n" };
        var printer = new HuntProgressPrinter(output, isTerminal, time);
        var progress = new HuntProgress(HuntPhase.Searching, 1_200, TimeSpan.FromSeconds(10), 0.25, "");

        printer.Report(progress);
        time.Advance(TimeSpan.FromSeconds(10));
        printer.Report(progress);
        printer.Report(progress);
        printer.ClearLine();

        Assert.Equal(expected, output.ToString());
    }

    [Fact]
    public void A_phase_of_unknown_length_has_no_time_left() => Assert.Equal(
        "Shrinking: 5 runs, 2.5 per second (3 faults)",
        HuntProgressPrinter.Format(new(HuntPhase.Shrinking, 5, TimeSpan.FromSeconds(2), null, "3 faults")));
}

using DynamoKv.Web.Cli.Programs;

namespace DynamoKv.Tests.Cli.Programs;

/// <summary>Tests which lines of a program's output describe and identify its failure.</summary>
public sealed class ProgramExitTests
{
    [Theory]
    [InlineData("DeprecationWarning: old API", "DeprecationWarning: old API")]
    [InlineData("\e[32mok\e[0m 1 - cart (1.5ms)\r\n", "ok 2 - cart (12ms)")]
    [InlineData("using /tmp/tmpabcdefgh on port 4100", "using /tmp/tmpzy_xwvut on port 51234")]
    [InlineData(@"using C:\Temp\abc", @"using C:\Temp\xyz")]
    [InlineData("===== took 9s =====", "==== took 10s ====")]
    [InlineData("cart.py ....   [ 50%]", "cart.py ..     [100%]")]
    public void A_line_that_the_passing_run_printed_is_not_the_cause(string passing, string failing) =>
        Assert.Equal("cart lost", new ProgramExit(1, "cart lost", failing).Without(new(0, "", passing)).Describe());

    [Fact]
    public void A_summary_does_not_hide_the_assertion_above_it()
    {
        var exit = new ProgramExit(1, "", "FAIL likes\n  Expected: 3\nTime: 2 s\nRan all test suites.");

        var cause = exit.Without(new(0, "", "PASS likes\nTime: 1.5 s\nRan all test suites."));

        Assert.Equal("FAIL likes\n  Expected: 3", cause.Describe());
    }

    [Fact]
    public void A_failure_without_a_new_line_says_so_and_shows_the_end() => Assert.Equal(
        "The program exits with code 1. Apart from values, it prints only what a passing run prints:\ncount: 4",
        new ProgramExit(1, "count: 4").Without(new(0, "count: 3")).Describe());

    [Theory]
    [InlineData(1, 99, 1)]
    [InlineData(99, 1, 19)]
    [InlineData(99, 99, 10)]
    public void Both_streams_share_the_last_lines(int output, int errors, int shownOutput)
    {
        var exit = new ProgramExit(1, Repeat("out", output), Repeat("err", errors));

        Assert.Equal($"{Repeat("out", shownOutput)}\n{Repeat("err", 20 - shownOutput)}", exit.Describe());
    }

    [Theory]
    [InlineData("\tat org.example.Cart.add(Cart.java:7)")]
    [InlineData("    Test.run (node:internal/test:796:25)")]
    public void A_long_stack_trace_does_not_displace_its_message(string frame) => Assert.StartsWith(
        "cart lost\n", new ProgramExit(1, $"cart lost\n{Repeat(frame, 50)}").Describe(), StringComparison.Ordinal);

    [Theory]
    [InlineData("count is 3, not -2.5", "count is 41, not 7", true)]
    [InlineData("can't find 'milk' in ['eggs']", "can't find \"ham\" in []", true)]
    [InlineData("lost 3f2a-bc at http://127.0.0.1:80/test/run-2", "lost ab-91 at http://127.0.0.1:9/test/run-31", true)]
    [InlineData("error: reset, retrying\ncart lost", "cart lost", true)]
    [InlineData("assert [1] == []\nLeft has more\n1 failed", "assert [] == [1]\nRight has more\n1 failed", true)]
    [InlineData("FAILED: ['milk', 'eg...\n1 failed", "FAILED: ['te...\n1 failed", true)]
    [InlineData("KeyError: 'a'\n1 failed", "ValueError: 'a'\n1 failed", false)]
    [InlineData("error: reset, retrying\ncart lost", "error: reset, retrying\ncart doubled", false)]
    [InlineData("can't read, won't retry", "can't write, won't retry", false)]
    [InlineData("cart lost", "", false)]
    public void Failures_match_regardless_of_values_and_logs(string first, string second, bool expected)
    {
        var (one, other) = (new ProgramExit(1, first).GetSignature(), new ProgramExit(1, second).GetSignature());

        Assert.Equal((expected, expected), (one.Matches(other), other.Matches(one)));
    }

    [Fact]
    public void Failures_with_different_exit_codes_do_not_match() =>
        Assert.False(new ProgramExit(1, "wrong").GetSignature().Matches(new ProgramExit(2, "wrong").GetSignature()));

    [Fact]
    [Limit("Output that dynamokv test keeps")]
    public async Task Only_the_beginning_and_the_last_whole_lines_of_a_long_output_are_kept()
    {
        var text = Repeat("123456789", 200_000);
        using var stream = new MemoryStream(Encoding.UTF8.GetBytes(text));
        var tail = new OutputTail();

        await tail.ReadAsync(stream, TestContext.Current.CancellationToken);

        Assert.Equal(Repeat("123456789", OutputTail.MaxBytes / 10), tail.ToString());
        Assert.Equal($"{text[..OutputTail.MaxBeginningBytes]}\n", tail.GetBeginning());
    }

    private static string Repeat(string line, int count) => string.Join('\n', Enumerable.Repeat(line, count));
}

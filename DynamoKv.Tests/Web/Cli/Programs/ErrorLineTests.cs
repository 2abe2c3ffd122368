using DynamoKv.Web.Cli.Programs;

namespace DynamoKv.Tests.Cli.Programs;

/// <summary>Tests which line of a program's output identifies its failure.</summary>
public sealed class ErrorLineTests
{
    [Theory]
    [InlineData("done", "Traceback (most recent call last):\n  File \"a.py\"\nKeyError: 'a'\n", "KeyError: 'a'")]
    [InlineData("", "OSError: logged and handled\nThe count is wrong.\n", "The count is wrong.")]
    [InlineData("", "a.js:1\n^\n\nError: x\n    at f (a.js:1:7) {\n  code: 1\n}\n\nNode.js v20.1.0", "Error: x")]
    [InlineData("", "AssertionError: 1\n\n-----\nRan 1 test in 0.1s\n\nFAILED (failures=1)", "AssertionError: 1")]
    [InlineData("", "Unhandled exception. CartException: x\n   at Main()", "Unhandled exception. CartException: x")]
    [InlineData("> assert a\nE   assert 1 == 2\nE    +  where 1\n\n1 failed in 0.1s", "a warning", "assert 1 == 2")]
    [InlineData("  Failed T\n  Error Message:\n   Values differ\n  Stack Trace:\nFailed!  - 1", "", "Values differ")]
    [InlineData("starting\r\n\e[31mwrong\e[0m\r\n", "", "wrong")]
    [InlineData("", " \n", null)]
    public void Finds_the_error_among_stack_frames_and_summaries(string output, string errors, string? expected) =>
        Assert.Equal(expected, ErrorLine.Find(output, errors));

    [Theory]
    [InlineData("count is 3, not -2.5", "count is 41, not 7", true)]
    [InlineData("can't find 'milk' in ['eggs']", "can't find \"ham\" in []", true)]
    [InlineData("lost 3f2a-bc at http://127.0.0.1:80/test/run-2", "lost ab-91 at http://127.0.0.1:9/test/run-31", true)]
    [InlineData("KeyError: 'a'", "ValueError: 'a'", false)]
    [InlineData("can't read, won't retry", "can't write, won't retry", false)]
    public void Failures_match_regardless_of_numbers_and_values(string first, string second, bool expected) =>
        Assert.Equal(
            expected, new ProgramExit(1, "", first).GetSignature() == new ProgramExit(1, "", second).GetSignature());

    [Fact]
    public void Failures_with_different_exit_codes_do_not_match() =>
        Assert.NotEqual(new ProgramExit(1, "", "wrong").GetSignature(), new ProgramExit(2, "", "wrong").GetSignature());

    [Fact]
    [Limit("Output that dynamokv test keeps")]
    public async Task Only_the_end_of_a_long_output_is_kept()
    {
        var text = string.Join('\n', Enumerable.Range(0, 100_000));
        using var stream = new MemoryStream(Encoding.UTF8.GetBytes(text));
        var tail = new OutputTail();

        await tail.ReadAsync(stream, TestContext.Current.CancellationToken);

        Assert.Equal(text[^OutputTail.MaxBytes..], tail.ToString());
    }
}

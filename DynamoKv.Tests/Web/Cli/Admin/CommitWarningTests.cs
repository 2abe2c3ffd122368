using DynamoKv.Web.Cli;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;

namespace DynamoKv.Tests.Cli.Admin;

/// <summary>Tests that 'admin commit' without a plan ID warns before it gives up a member's data.</summary>
[Slow]
public sealed class CommitWarningTests
{
    private static readonly string[] SilentMembers = ["node-4"];

    [Theory]
    [InlineData("", true, true, true)]
    [InlineData("", false, true, false)]
    [InlineData("--give-up=node-4", false, true, false)]
    [InlineData("--give-up=node-3", true, false, false)]
    [InlineData("--plan=0123456789ab", true, false, false)]
    public async Task The_warning_and_the_wait_precede_the_commit(string option, bool isTerminal, bool warns, bool waits)
    {
        var (time, errors) = (new ManualTimeProvider(), new StringWriter());
        var start = time.GetUtcNow();
        (bool HasWarned, double Waited)? commit = null;
        await using var server = WebApplication.CreateSlimBuilder(["--urls=http://127.0.0.1:0"]).Build();
        server.Run(http =>
        {
            if (http.Request.Path == "/api/v1/cluster/commit")
            {
                commit = (errors.ToString().Contains("rows of node-4", StringComparison.Ordinal), (time.GetUtcNow() - start).TotalSeconds);
            }

            return Results.Json(new { message = "Done.", plan = new { gives_up = SilentMembers } }).ExecuteAsync(http);
        });
        await server.StartAsync(TestContext.Current.CancellationToken);
        var command = CommandLine.ParseArguments(
            ["admin", "commit", "--url", server.Urls.First(), .. option.Split(' ', StringSplitOptions.RemoveEmptyEntries)]) with
        {
            Streams = StandardStreams.OfProcess with { IsTerminal = () => isTerminal },
            Time = time,
        };
        var synchronized = TextWriter.Synchronized(errors);

        var running = command.InvokeAsync(TextWriter.Null, synchronized, _ => null, TestContext.Current.CancellationToken);
        if (waits)
        {
            await Eventually.AssertAsync(() => Task.FromResult(HasPrompted()), "the command offers to cancel");
            time.Advance(TimeSpan.FromSeconds(10));
        }

        Assert.Equal(0, await running.WaitAsync(Eventually.Timeout, TestContext.Current.CancellationToken));
        Assert.Equal((warns, waits ? 10 : 0), commit);
        Assert.Equal(waits, HasPrompted());

        bool HasPrompted()
        {
            lock (synchronized)
            {
                return errors.ToString().Contains("Ctrl+C", StringComparison.Ordinal);
            }
        }
    }
}

using DynamoKv.Web.RealRuns;
using DynamoKv.Web.RealRuns.Workloads;

namespace DynamoKv.Tests.RealRuns.Workloads;

/// <summary>Tests how the loop ends when requests never return.</summary>
public sealed class RealClientLoopTests
{
    private static readonly TimeSpan End = TimeSpan.FromSeconds(10);

    private readonly ManualTimeProvider _time = new();
    private readonly TaskCompletionSource<CancellationToken> _sent =
        new(TaskCreationOptions.RunContinuationsAsynchronously);

    private static CancellationToken Token => TestContext.Current.CancellationToken;

    [Fact]
    public async Task An_open_request_is_cut_off_at_the_end_and_stays_unknown()
    {
        var loop = CreateLoop(NeverRespondAsync);
        var run = loop.RunAsync(Instant.After(End), Token);
        var request = await _sent.Task.WaitAsync(Token);

        _time.Advance(End);
        await run;

        Assert.True(request.IsCancellationRequested);
        Assert.True(loop.Host.Attempts is [{ Outcome: ClientOutcome.Unknown, Returned: null, MayHaveArrived: true }]);
    }

    [Fact]
    public async Task Cancellation_closes_the_requests_and_keeps_the_attempts()
    {
        using var cancellation = new CancellationTokenSource();
        var loop = CreateLoop(NeverRespondAsync);
        var run = loop.RunAsync(Instant.After(End), cancellation.Token);
        var request = await _sent.Task.WaitAsync(Token);

        await cancellation.CancelAsync();

        await Assert.ThrowsAnyAsync<OperationCanceledException>(() => run);
        Assert.True(request.IsCancellationRequested);
        Assert.Single(loop.Host.Attempts);
    }

    [Fact]
    public async Task An_error_in_a_request_ends_the_run()
    {
        var error = new RealRunException("The response is malformed.");
        var loop = CreateLoop((_, _) => Task.FromException<SendResult>(error));

        Assert.Same(error, await Assert.ThrowsAsync<RealRunException>(() => loop.RunAsync(Instant.After(End), Token)));
    }

    private RealClientLoop CreateLoop(Func<ClientRequest, CancellationToken, Task<SendResult>> send)
    {
        var file = ClientHostHarness.Parse(
            "workload: { script: [{ at: 0s, id: w1, client: ann, put: { key: k, value: milk } }] }");
        return new RealClientLoop(
            file.ToScenario(), new ClientHostHarness(file), null, send, new RealRunClock(_time), int.MaxValue);
    }

    private async Task<SendResult> NeverRespondAsync(ClientRequest request, CancellationToken cancellationToken)
    {
        _sent.SetResult(cancellationToken);
        return await new TaskCompletionSource<SendResult>().Task.WaitAsync(cancellationToken);
    }
}

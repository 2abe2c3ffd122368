// Tests that a failure or a cancellation stops every activity of a real run.
using DynamoKv.Web.RealRuns;

namespace DynamoKv.Tests.RealRuns;

public sealed class RealScenarioRunnerTests
{
    private readonly TaskCompletionSource _clusterFailure = new();
    private readonly TaskCompletionSource _started = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private bool _hasStopped;

    [Fact]
    public async Task Activities_that_complete_do_not_interrupt_the_run() =>
        Assert.Null(await RealScenarioRunner.SuperviseAsync(
            _clusterFailure.Task, [_ => Task.CompletedTask, _ => Task.CompletedTask], CancellationToken.None));

    [Fact]
    public async Task The_exit_of_a_node_stops_every_activity()
    {
        var run = RealScenarioRunner.SuperviseAsync(_clusterFailure.Task, [RunForeverAsync], CancellationToken.None);
        await _started.Task;
        _clusterFailure.SetException(new RealRunException("Node B exited."));

        Assert.Equal(("Node B exited.", true), (await run, _hasStopped));
    }

    [Fact]
    public async Task An_unexpected_error_stops_the_other_activities()
    {
        var reason = await RealScenarioRunner.SuperviseAsync(
            _clusterFailure.Task, [RunForeverAsync, FailAsync], CancellationToken.None);

        Assert.Contains("Broken.", reason, StringComparison.Ordinal);
        Assert.True(_hasStopped);

        async Task FailAsync(CancellationToken cancellationToken)
        {
            await _started.Task.WaitAsync(cancellationToken);
            throw new InvalidOperationException("Broken.");
        }
    }

    [Fact]
    public async Task A_cancellation_stops_every_activity()
    {
        using var stop = new CancellationTokenSource();
        var run = RealScenarioRunner.SuperviseAsync(_clusterFailure.Task, [RunForeverAsync], stop.Token);
        await _started.Task;
        await stop.CancelAsync();

        Assert.Equal((RealScenarioRunner.CanceledMessage, true), (await run, _hasStopped));
    }

    private async Task RunForeverAsync(CancellationToken cancellationToken)
    {
        try
        {
            _started.SetResult();
            await new TaskCompletionSource().Task.WaitAsync(cancellationToken);
        }
        finally
        {
            _hasStopped = true;
        }
    }
}

// Tests that a failure or a cancellation stops every activity of a real run.
using DynamoKv.Tests.RealRuns.Faults;
using DynamoKv.Web.RealRuns;
using DynamoKv.Web.RealRuns.Faults;
using DynamoKv.Web.RealRuns.Workloads;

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

    [Theory]
    [InlineData("kind: converged, within: 3s", 11, 9, 14)]
    [InlineData("kind: converged, within: 3s", 10, 12, 15)]
    [InlineData("kind: no_lost_acked_writes", 11, 12, 0)]
    public void A_late_fault_or_write_moves_the_last_deadline(string assertion, int fault, int write, int deadline)
    {
        var file = FaultScenarios.Read("workload: { clients: 1 }\nassert: [{ id: a, " + assertion + " }]");
        var planned = FaultScenarios.At(9);
        var attempt = new ObservedAttempt
        {
            Client = "c1",
            Intent = "c1-1",
            Attempt = 1,
            Request = new ClientRequest.Delete(default, Key.Of("k"), RequestOptions.None, Context: null),
            Intended = planned,
            Invoked = FaultScenarios.At(write),
            MayHaveArrived = true,
        };

        var found = RealScenarioRunner.FindLastDeadline(
            file, [new AppliedFault(planned, planned, FaultScenarios.At(fault), [])], [attempt]);

        Assert.Equal(FaultScenarios.At(deadline), found);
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

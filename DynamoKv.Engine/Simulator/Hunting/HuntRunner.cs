using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Engine.Hunting;

/// <summary>Runs the candidates of a hunt in slices, so that a long run can be canceled.</summary>
internal static class HuntRunner
{
    private const int StepsPerSlice = 2_000;

    /// <summary>Runs a scenario with its own seed, in memory, and checks its assertions.</summary>
    /// <returns>The outcome. It keeps the event log in memory, so do not store it.</returns>
    public static async ValueTask<RunOutcome> RunAsync(
        ScenarioFile file, HuntOptions options, CancellationToken cancellationToken)
    {
        using var runner = new ScenarioRunner(file, file.Seed, new MemoryStoreFactory());
        await AdvanceToEndAsync(runner, options, cancellationToken);
        var judging = runner.BeginJudging();
        while (judging.GoOn())
        {
            await YieldAsync(options, cancellationToken);
        }

        return judging.Outcome!;
    }

    public static async ValueTask AdvanceToEndAsync(
        ScenarioRunner runner, HuntOptions options, CancellationToken cancellationToken)
    {
        while (runner.Run.RunUntil(runner.End, StepsPerSlice) == StepsPerSlice)
        {
            await YieldAsync(options, cancellationToken);
        }
    }

    private static ValueTask YieldAsync(HuntOptions options, CancellationToken cancellationToken)
    {
        cancellationToken.ThrowIfCancellationRequested();
        return options is { Parallelism: 1, Yield: { } yield } ? yield(cancellationToken) : ValueTask.CompletedTask;
    }
}

namespace DynamoKv.Benchmarks.Serving.Soak;

/// <summary>An application that repeats one step at a fixed rate, and whose live data stays the same size.</summary>
internal abstract class SoakWorkload(SoakClient client, int stepsPerSecond)
{
    public SoakClient Client => client;

    /// <summary>Repeats the step until the token is canceled. A slow step lowers the rate.</summary>
    public async Task RunAsync(CancellationToken stop)
    {
        using var pace = new PeriodicTimer(TimeSpan.FromSeconds(1) / stepsPerSecond);
        while (!stop.IsCancellationRequested && await pace.WaitForNextTickAsync(CancellationToken.None))
        {
            await StepAsync();
        }

        await FinishAsync();
    }

    protected abstract Task StepAsync();

    protected virtual Task FinishAsync() => Task.CompletedTask;
}

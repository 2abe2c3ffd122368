namespace DynamoKv.Benchmarks.Serving;

/// <summary>The rounds of one workload on one store.</summary>
internal sealed class WorkloadRun(IBenchmarkStore store, LoadGenerator generator)
{
    private readonly List<LoadRoundResult> _rounds = [];
    private double? _cpuSeconds;

    public IBenchmarkStore Store => store;

    public IReadOnlyList<LoadRoundResult> Rounds => _rounds;

    /// <summary>All rounds as one result, whose rate is the total operations divided by the total time.</summary>
    public LoadRoundResult Total => LoadRoundResult.Sum(_rounds) with { CpuSeconds = _cpuSeconds };

    /// <summary>
    /// Warms up the stores and runs their rounds in alternating order. A store's CPU time includes the rounds of the
    /// other stores, so that it is charged for the background work that its own rounds leave behind.
    /// </summary>
    /// <param name="onRound">Called after each round of a store.</param>
    public static async Task MeasureAsync(
        IReadOnlyList<WorkloadRun> runs, ServeOptions options, ClusterWarmUp warmUp, Action<WorkloadRun>? onRound = null)
    {
        foreach (var run in runs)
        {
            await run.WarmUpAsync(warmUp);
        }

        var meters = runs.Select(run => run.StartMeasuringCpu()).ToList();
        for (var round = 0; round < options.Rounds; round++)
        {
            foreach (var run in PairedRounds.GetOrder(runs, round))
            {
                run._rounds.Add(await run.SendLoadAsync(options.RoundDuration));
                onRound?.Invoke(run);
            }
        }

        foreach (var (run, meter) in runs.Zip(meters))
        {
            run._cpuSeconds = meter?.Invoke().CpuSeconds;
        }
    }

    private Task WarmUpAsync(ClusterWarmUp warmUp) =>
        warmUp.RunAsync(store.Name, generator.Workload.Name, (store as DynamoKvStore)?.Nodes ?? [], SendLoadAsync);

    private Task<LoadRoundResult> SendLoadAsync(TimeSpan duration) => generator.RunAsync(duration);

    private Func<ProcessCpuUsage>? StartMeasuringCpu() =>
        OperatingSystem.IsLinux() ? ProcessCpuUsage.StartMeasuring([.. store.ProcessIds]) : null;
}

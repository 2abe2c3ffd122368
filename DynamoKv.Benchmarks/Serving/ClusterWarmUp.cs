// Warms up real nodes before a benchmark measures them.
using DynamoKv.Benchmarks.Processes;

namespace DynamoKv.Benchmarks.Serving;

/// <summary>The time that a set of nodes has spent compiling code, and their CPU time, since they started.</summary>
/// <param name="JitSeconds">
/// The runtime's counter. It includes the time that the compiler waits for a core, so it is an upper bound.
/// </param>
/// <param name="CpuSeconds">The CPU time of the processes.</param>
public readonly record struct CompilationSample(double JitSeconds, double CpuSeconds);

/// <summary>Applies load until compilation takes less than 2% of the nodes' CPU time, and reports the outcome.</summary>
/// <param name="writer">Receives one line for each warm-up of nodes.</param>
/// <param name="fixedDuration">The duration of every warm-up, or null to wait for the compiler.</param>
public sealed class ClusterWarmUp(TextWriter writer, TimeSpan? fixedDuration)
{
    internal const double MaxShare = 0.02;
    internal const int MaxSeconds = 600;

    private static readonly TimeSpan Step = TimeSpan.FromSeconds(5);

    // Valkey and etcd are compiled ahead of time, and the bare Kestrel server has little code to compile.
    private static readonly TimeSpan OtherServerDuration = TimeSpan.FromSeconds(10);

    /// <summary>Warms up nodes for one workload.</summary>
    /// <param name="system">The name of the nodes in the report.</param>
    /// <param name="workload">The name of the load in the report.</param>
    /// <param name="sampleAsync">Reads the nodes' counters.</param>
    /// <param name="sendLoadAsync">Applies the load for a duration.</param>
    public async Task RunAsync(
        string system, string workload, Func<Task<CompilationSample>> sampleAsync, Func<TimeSpan, Task> sendLoadAsync)
    {
        var before = await sampleAsync();
        var limit = fixedDuration ?? TimeSpan.FromSeconds(MaxSeconds);
        var (elapsed, share) = (TimeSpan.Zero, 1.0);
        while (elapsed < limit && (fixedDuration is not null || !IsWarm(share)))
        {
            var step = limit - elapsed < Step ? limit - elapsed : Step;
            await sendLoadAsync(step);
            var after = await sampleAsync();
            share = (after.JitSeconds - before.JitSeconds) / (after.CpuSeconds - before.CpuSeconds);
            (before, elapsed) = (after, elapsed + step);
        }

        writer.WriteLine($"  warm-up of {system}, {workload}: after {elapsed.TotalSeconds:0} s, "
            + $"{(IsWarm(share) ? "" : "NOT WARM, ")}compilation takes {100 * share:0.0}% of the CPU time");
    }

    /// <summary>Warms up the nodes that are running, or another kind of server if there are no nodes.</summary>
    internal Task RunAsync(
        string system, string workload, IReadOnlyList<RealNode> nodes, Func<TimeSpan, Task> sendLoadAsync) =>
        nodes.Count == 0
            ? sendLoadAsync(fixedDuration ?? OtherServerDuration)
            : RunAsync(system, workload, () => SampleAsync(nodes), sendLoadAsync);

    private static bool IsWarm(double share) => share < MaxShare;

    private static async Task<CompilationSample> SampleAsync(IEnumerable<RealNode> nodes)
    {
        var metrics = await ScrapedMetrics.ScrapeAsync(nodes.Where(node => node.IsUp).Select(node => node.ClientAddress));
        return new(metrics["dynamokv_process_jit_seconds_total"], metrics["dynamokv_process_cpu_seconds_total"]);
    }
}

using System.Diagnostics;
using DynamoKv.Benchmarks.Serving;

namespace DynamoKv.Benchmarks.ClientCost;

/// <summary>Compares this process's CPU time for two ways to send a request, in alternating rounds.</summary>
/// <param name="subject">Sends one request. Its argument identifies one of the concurrent workers.</param>
internal sealed class CpuComparison(Func<int, Task> subject, Func<int, Task> reference)
{
    // With a single request in flight, idle thread pool threads spin, and that CPU time would hide the difference.
    public const int Concurrency = 16;

    private const int WarmUpRounds = 1;

    public async Task PrintRowAsync(string name, int rounds, TimeSpan roundDuration, double target)
    {
        var (subjectTimes, referenceTimes) = (new List<double>(), new List<double>());
        (Func<int, Task> Send, List<double> Times)[] senders = [(subject, subjectTimes), (reference, referenceTimes)];
        for (var round = 0; round < WarmUpRounds + rounds; round++)
        {
            foreach (var (send, times) in PairedRounds.GetOrder(senders, round))
            {
                var microseconds = await MeasureCpuPerRequestAsync(send, roundDuration);
                if (round >= WarmUpRounds)
                {
                    times.Add(microseconds);
                }
            }
        }

        var ratios = subjectTimes.Zip(referenceTimes, (time, referenceTime) => time / referenceTime).ToList();
        Console.WriteLine(
            $"| {name} | {PairedRounds.GetMedian(subjectTimes):0.0} us "
            + $"| {PairedRounds.GetMedian(referenceTimes):0.0} us "
            + $"| {PairedRounds.GetMedian(ratios):0.00} | {ratios.Min():0.00} to {ratios.Max():0.00} | <= {target} |");
    }

    /// <summary>Returns the CPU time of this process, which excludes the node, in microseconds per request.</summary>
    private static async Task<double> MeasureCpuPerRequestAsync(Func<int, Task> send, TimeSpan duration)
    {
        var (watch, before) = (Stopwatch.StartNew(), Environment.CpuUsage.TotalTime);
        var counts = await Task.WhenAll(Enumerable.Range(0, Concurrency).Select(async worker =>
        {
            var count = 0;
            for (; watch.Elapsed < duration; count++)
            {
                await send(worker);
            }

            return count;
        }));
        return (Environment.CpuUsage.TotalTime - before).TotalMicroseconds / counts.Sum();
    }
}

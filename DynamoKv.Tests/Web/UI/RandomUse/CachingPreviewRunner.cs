using System.Collections.Concurrent;
using DynamoKv.Web.Sessions.Experiments;

namespace DynamoKv.Tests.UI.RandomUse;

/// <summary>Simulates each run of an experiment once for all sequences, on the thread pool.</summary>
internal sealed class CachingPreviewRunner : IPreviewRunner
{
    private readonly ConcurrentDictionary<PreviewRunKey, PreviewRunResult?> _results = new();

    public static PreviewLimits Limits { get; } = new() { DefaultSeeds = 1, MaxRunTime = TimeSpan.MaxValue };

    public int Concurrency => 1;

    public Task<PreviewRunResult?> RunAsync(PreviewRun run) => Task.FromResult(_results.GetOrAdd(run.Key, key =>
    {
        using var simulation = new PreviewSimulation(run.Cell, key.Seed, Limits);
        return simulation.RunUntil(() => false);
    }));
}

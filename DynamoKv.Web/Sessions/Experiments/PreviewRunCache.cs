// Identifies the runs of experiment pages, and keeps their results for reuse.
using System.Security.Cryptography;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Web.Sessions.Experiments;

/// <summary>Identifies a run by everything that affects its result.</summary>
/// <param name="Setup">The result of <see cref="HashSetup"/>.</param>
internal readonly record struct PreviewRunKey(string Setup, ulong Seed)
{
    public static string HashSetup(ScenarioFile cell) => Hash(ScenarioWriter.Write(GetSetup(cell)), cell);

    /// <summary>Lists the hashes under which results of the cell may be stored, starting with today's.</summary>
    public static IEnumerable<string> ListStoredHashes(ScenarioFile cell)
    {
        var basic = ProductionDefaults.Remove(GetSetup(cell));
        return ScenarioMigration.ListOldestTexts(basic).Prepend(ScenarioWriter.WriteWithBasicDefaults(basic))
            .Prepend(ScenarioWriter.WriteAsRelease13(GetSetup(cell)))
            .Select(text => Hash(text, cell)).Prepend(HashSetup(cell));
    }

    private static ScenarioFile GetSetup(ScenarioFile cell)
    {
        var untitled = cell with { Name = "run", Title = "", Summary = "", Explanation = "", Theme = "" };
        return untitled with { Charts = [], Target = ServiceTarget.None, Repeat = 1, Seed = 0 };
    }

    private static string Hash(string setup, ScenarioFile cell) =>
        Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(setup + cell.RemovedFaults)));
}

/// <summary>Keeps finished runs up to a total size, and evicts the least recently used. Not thread-safe.</summary>
internal sealed class PreviewRunCache(long maxBytes)
{
    private readonly LinkedList<(PreviewRunKey Key, SweepRun Run)> _byUse = [];
    private readonly Dictionary<PreviewRunKey, LinkedListNode<(PreviewRunKey Key, SweepRun Run)>> _byKey = [];
    private long _bytes;

    public SweepRun? Find(PreviewRunKey key)
    {
        if (!_byKey.TryGetValue(key, out var entry))
        {
            return null;
        }

        _byUse.Remove(entry);
        _byUse.AddLast(entry);
        return entry.Value.Run;
    }

    public void Add(PreviewRunKey key, SweepRun run)
    {
        if (Find(key) is not null)
        {
            return;
        }

        _byKey[key] = _byUse.AddLast((key, run));
        for (_bytes += EstimateBytes(run); _bytes > maxBytes; _byUse.RemoveFirst())
        {
            _byKey.Remove(_byUse.First!.Value.Key);
            _bytes -= EstimateBytes(_byUse.First.Value.Run);
        }
    }

    // The arrays and strings are counted exactly, and each object gets a generous fixed allowance.
    private static long EstimateBytes(SweepRun run)
    {
        const long ObjectBytes = 256;
        var timeline = run.Timeline!;
        return (ObjectBytes * (run.Figures.Count + run.Shares.Count))
            + run.Series.Values.Sum(series => ObjectBytes + (series.Length * sizeof(double)))
            + run.Waits!.Values.Sum(histogram => ObjectBytes + (histogram.Length * sizeof(long)))
            + run.Verdicts.Sum(verdict => ObjectBytes + (verdict.Sentence.Length * sizeof(char)))
            + timeline.Faults.Sum(fault => ObjectBytes + (fault.What.Length * sizeof(char)))
            + (timeline.ByNode?.Tracks ?? []).Sum(track =>
                (ObjectBytes * (1 + (track.Spans?.Count ?? 0))) + track.Periods.Length + (track.Intervals?.Length ?? 0))
            + timeline.Intervals.Concat(timeline.Periods)
                .Concat(run.Impact?.PlannedPeriods?.Select(period => period.Slice) ?? [])
                .Sum(slice => ObjectBytes + slice.Gets.Buckets.Length + slice.Puts.Buckets.Length);
    }
}

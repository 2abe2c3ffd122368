using System.IO.Compression;
using System.Text.Json;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Web.Sessions.Experiments;

/// <summary>
/// Simulates experiments and their baselines on every core, and writes the files of <see cref="PrecomputedRuns"/>.
/// </summary>
internal sealed class PrecomputedRunWriter
{
    // Two experiments can have the same cell, possibly with different seeds.
    private readonly Dictionary<string, Dictionary<ulong, SweepRun>> _runsBySetup = new(StringComparer.Ordinal);

    public static void Write(string siteFolder, IEnumerable<ScenarioFile> experiments)
    {
        var writer = new PrecomputedRunWriter();
        foreach (var cell in experiments.SelectMany(file => SweepCells.Of(file)))
        {
            var results = new CellResults(cell, writer.Simulate(cell.File));
            if (PreviewBaselines.Plan(results).File is { } baseline)
            {
                writer.Simulate(baseline);
            }
        }

        writer.WriteFiles(siteFolder);
    }

    /// <summary>Returns a cell's runs, after simulating those that are not known yet.</summary>
    private (ulong Seed, SweepRun Run)[] Simulate(ScenarioFile cell)
    {
        var setup = PreviewRunKey.HashSetup(cell);
        var known = _runsBySetup.GetValueOrDefault(setup) ?? (_runsBySetup[setup] = []);
        var runs = new (ulong Seed, SweepRun Run)[PrecomputedRuns.Seeds];
        var options = new ParallelOptions { MaxDegreeOfParallelism = Environment.ProcessorCount };
        Parallel.For(0, runs.Length, options, index =>
        {
            var seed = unchecked(cell.Seed + (ulong)index);
            runs[index] = (seed, known.GetValueOrDefault(seed) ?? SweepCellRunner.Run(cell, seed, default));
        });
        foreach (var (seed, run) in runs)
        {
            known[seed] = run;
        }

        return runs;
    }

    private void WriteFiles(string siteFolder)
    {
        Directory.CreateDirectory(Path.Combine(siteFolder, PrecomputedRuns.Folder));
        using var index = File.CreateText(Path.Combine(siteFolder, PrecomputedRuns.IndexPath));
        foreach (var (setup, runs) in _runsBySetup)
        {
            var path = PrecomputedRuns.GetPath(setup);
            using var output = new GZipStream(File.Create(Path.Combine(siteFolder, path)), CompressionLevel.Optimal);
            JsonSerializer.Serialize(output, runs, PreviewJson.Default.RunsBySeed);
            index.WriteLine(path);
        }
    }
}

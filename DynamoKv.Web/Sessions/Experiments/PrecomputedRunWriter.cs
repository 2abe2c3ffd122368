using System.IO.Compression;
using System.Text.Json;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Web.Sessions.Experiments;

/// <summary>Simulates experiments on every core, and writes the files of <see cref="PrecomputedRuns"/>.</summary>
internal static class PrecomputedRunWriter
{
    public static void Write(string siteFolder, IEnumerable<ScenarioFile> experiments)
    {
        Directory.CreateDirectory(Path.Combine(siteFolder, PrecomputedRuns.Folder));
        using var index = File.CreateText(Path.Combine(siteFolder, PrecomputedRuns.IndexPath));

        // Two experiments can have the same cell, possibly with different seeds.
        var cells = experiments.SelectMany(file => SweepCells.Of(file)).Select(cell => cell.File);
        foreach (var equalCells in cells.GroupBy(PreviewRunKey.HashSetup))
        {
            var runs = Simulate(equalCells.First(), [.. equalCells.SelectMany(ListSeeds).Distinct()]);
            var path = PrecomputedRuns.GetPath(equalCells.Key);
            using var output = new GZipStream(File.Create(Path.Combine(siteFolder, path)), CompressionLevel.Optimal);
            JsonSerializer.Serialize(output, runs, PreviewJson.Default.RunsBySeed);
            index.WriteLine(path);
        }
    }

    private static IEnumerable<ulong> ListSeeds(ScenarioFile cell) =>
        Enumerable.Range(0, PrecomputedRuns.Seeds).Select(index => unchecked(cell.Seed + (ulong)index));

    private static Dictionary<ulong, SweepRun> Simulate(ScenarioFile cell, ulong[] seeds)
    {
        var runs = new SweepRun[seeds.Length];
        Parallel.For(
            0, seeds.Length, new ParallelOptions { MaxDegreeOfParallelism = Environment.ProcessorCount },
            index => runs[index] = SweepCellRunner.Run(cell, seeds[index], CancellationToken.None));
        return seeds.Zip(runs).ToDictionary();
    }
}

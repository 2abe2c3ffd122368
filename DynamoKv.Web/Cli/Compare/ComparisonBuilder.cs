using DynamoKv.Engine.RunRecords.Comparing;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Storage.Files;
using DynamoKv.Web.Hosting;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.RealRuns.Calibration;

namespace DynamoKv.Web.Cli.Compare;

/// <summary>Reads or simulates the two sides of a comparison, and matches their scenarios and cells by name.</summary>
/// <param name="simulatedPath">A results folder, a scenario file, or a folder of scenario files.</param>
/// <param name="progress">Receives a line before each slow step.</param>
internal sealed class ComparisonBuilder(string simulatedPath, string realFolder, TextWriter progress)
{
    private const int MaxListedNames = 10;

    private readonly List<string> _notes = [];

    /// <summary>Measures a scenario's latencies, or null to simulate with the latencies in the file.</summary>
    public Func<ScenarioFile, CancellationToken, Task<CalibratedScenario>>? Calibrate { get; init; }

    /// <exception cref="SettingException">A side cannot be read, or the sides have nothing in common.</exception>
    public async Task<ComparisonReport> BuildAsync(CancellationToken cancellationToken)
    {
        var real = SavedRuns.Read(realFolder);
        var simulated = !SavedRuns.ExistIn(simulatedPath) ? await SimulateAsync(real, cancellationToken)
            : Calibrate is null ? SavedRuns.Read(simulatedPath)
            : throw new SettingException(
                $"Option --calibrate simulates the scenario again, but '{simulatedPath}' is a results folder. "
                + "Specify the scenario file instead.");
        ImmutableArray<RunSetComparison> comparisons =
            [.. simulated.Join(real, ComparisonReport.GetName, ComparisonReport.GetName, Compare)];
        if (comparisons.IsEmpty)
        {
            throw new SettingException(
                $"'{simulatedPath}' has none of the scenarios and sweep cells in '{realFolder}', which contains "
                + $"{FormatNames(real)}. Specify the scenario file that those runs used.");
        }

        NoteUnmatched(simulated, real, simulatedPath);
        NoteUnmatched(real, simulated, realFolder);
        if (comparisons.Any(comparison => comparison.Left.IsReal == comparison.Right.IsReal))
        {
            _notes.Add(real[0].IsReal
                ? "Both sides are real runs."
                : "Both sides are simulated runs. "
                    + "To run a scenario on real processes, use 'dynamokv run FILE --real'.");
        }

        return new ComparisonReport(comparisons, [.. _notes]);
    }

    private static RunSetComparison Compare(RunSet left, RunSet right) => left.Name == right.Name
        ? RunSetComparison.Compare(left with { Name = "first" }, right with { Name = "second" })
        : RunSetComparison.Compare(left, right);

    private static string FormatNames(IReadOnlyCollection<RunSet> sets) =>
        string.Join("; ", sets.Take(MaxListedNames).Select(ComparisonReport.GetName))
        + (sets.Count > MaxListedNames ? $"; and {sets.Count - MaxListedNames} more" : "");

    private void NoteUnmatched(IEnumerable<RunSet> sets, IEnumerable<RunSet> others, string path)
    {
        if (sets.ExceptBy(others.Select(ComparisonReport.GetName), ComparisonReport.GetName).ToArray()
            is { Length: > 0 } unmatched)
        {
            _notes.Add($"Not compared, because only '{path}' has them: {FormatNames(unmatched)}.");
        }
    }

    private async Task<ImmutableArray<RunSet>> SimulateAsync(
        ImmutableArray<RunSet> real, CancellationToken cancellationToken)
    {
        var names = real.Select(runs => runs.Records[0].Scenario).ToHashSet();
        ScenarioSource[] sources = [.. ReadScenarios().Where(source => names.Contains(source.File.Name))];
        if (sources.GroupBy(source => source.File.Name).FirstOrDefault(same => same.Count() > 1) is { } duplicate)
        {
            throw new SettingException(
                $"Two scenarios in '{simulatedPath}' are named '{duplicate.Key}'. Specify one of the files.");
        }

        var simulated = ImmutableArray.CreateBuilder<RunSet>();
        foreach (var source in sources)
        {
            var calibrated = Calibrate is null ? null : await CalibrateAsync(source, names.Count, cancellationToken);
            await progress.WriteLineAsync(
                $"Simulating '{source.File.Name}' with the production profile.", CancellationToken.None);
            simulated.AddRange(MatchingSimulation.Run(source.File, calibrated, real, cancellationToken));
        }

        if (real.Any(runs => runs is { IsReal: true, Scenario.StatesPlacementPerSeed: true }))
        {
            _notes.Add("Both sides used the 'fixed' placement of the keys instead of 'per_seed'.");
        }

        if (Calibrate is null)
        {
            _notes.Add("The simulation used the latencies in the scenario file. To measure them, add --calibrate.");
        }

        return simulated.ToImmutable();
    }

    private async Task<ScenarioFile> CalibrateAsync(
        ScenarioSource source, int scenarioCount, CancellationToken cancellationToken)
    {
        // The results folder also holds a copy of each scenario, in a file that has the scenario's name.
        var path = Path.Combine(realFolder, scenarioCount == 1 && source.FileName != CalibratedScenario.FileName
            ? CalibratedScenario.FileName
            : $"{source.File.Name}.{CalibratedScenario.FileName}");
        if (Path.GetFullPath(path) == Path.GetFullPath(source.Path))
        {
            throw new SettingException(
                $"'{source.Path}' is already calibrated. Omit --calibrate, or specify the original scenario file.");
        }

        WritableFolder.EnsureWritable(realFolder, "--calibrate");
        await progress.WriteLineAsync(LatencyCalibrator.DescribeStart(source.File), CancellationToken.None);
        var calibrated = await Calibrate!(source.File, cancellationToken);
        AtomicFile.Write(path, calibrated.ToYaml());
        _notes.AddRange([.. calibrated.Report, $"The calibrated scenario was saved as {path}."]);
        return calibrated.File;
    }

    private ScenarioSource[] ReadScenarios()
    {
        var files = ScenarioSource.ListFiles(ScenarioSource.ResolveExisting(simulatedPath));
        return files.Length > 0 ? Array.ConvertAll(files, ScenarioSource.Load) : throw new SettingException(
            $"The folder '{simulatedPath}' contains neither results nor scenarios. "
            + "Specify a scenario file, or the --out folder of 'dynamokv run'.");
    }
}

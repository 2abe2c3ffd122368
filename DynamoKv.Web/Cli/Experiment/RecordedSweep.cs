using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Storage.Files;
using DynamoKv.Web.Cli.Run;

namespace DynamoKv.Web.Cli.Experiment;

/// <summary>Runs a scenario's sweep as an experiment, and also saves the files that the 'run' command saves.</summary>
internal sealed class RecordedSweep
{
    private readonly SweepExperiment _experiment;
    private readonly ScenarioSource _source;
    private readonly string _folder;
    private readonly ResultsFolder _results;

    private RecordedSweep(SweepExperiment experiment, ScenarioSource source, string folder, RunOutputOptions options)
    {
        (_experiment, _source, _folder) = (experiment, source, folder);
        _results = ResultsFolder.Open(folder, [source], resumes: true, options);
    }

    /// <summary>
    /// Prepares the folder, moving the runs of another version of the scenario aside. Returns null if the scenario
    /// cannot be saved without replacing one of the user's files. Call this before the completed parts are loaded.
    /// </summary>
    public static RecordedSweep? Open(
        SweepExperiment experiment, ScenarioSource source, string folder, RunOutputOptions options, TextWriter errors)
    {
        var saved = Path.Combine(folder, source.FileName);
        var isOtherVersion = File.Exists(saved) && ScenarioSource.Read(saved)?.IsCompatibleWith(source) != true;
        if (isOtherVersion && !ResultsManifest.IsSavedCopy(folder, saved))
        {
            errors.WriteLine(
                $"The runs are not added to results.csv, because '{saved}' is a different version of the scenario. "
                + "To get all files, choose a different --out folder.");
            return null;
        }

        if (isOtherVersion || (new ExperimentFolder(folder).HasOtherSetup(experiment)
            && ResultsFolder.ReadRecords(folder).Any(record => record.Scenario == experiment.Name)))
        {
            var target = ResultsFolder.SetAside(folder, experiment.Name);
            if (isOtherVersion)
            {
                AtomicFile.Rename(saved, Path.Combine(target, source.FileName));
            }

            errors.WriteLine(
                $"The scenario '{experiment.Name}' has changed. Its earlier runs were moved to '{target}'.");
        }

        return new RecordedSweep(experiment, source, folder, options);
    }

    /// <summary>Runs and saves one part, and returns the same line as <see cref="SweepExperiment.Run"/>.</summary>
    public string Run(ExperimentPart part, CancellationToken cancellationToken) =>
        CreateJob(part).Execute(_results, onAdvanced: null, cancellationToken).ToSweepRun().ToLine();

    /// <summary>Writes the folder's tables, unless they would omit parts that have no run record.</summary>
    public void WriteTables()
    {
        var records = ResultsFolder.ReadRecords(_folder);
        var recorded = records.Select(record => record.Key).ToHashSet();
        if (_experiment.Parts.All(part => recorded.Contains(CreateJob(part).Key)))
        {
            var sweeps = RunSweeps.FromFolder(_folder, new PooledRuns(records), [.. _experiment.Drawn]);
            ResultsFolder.WriteTables(_folder, sweeps, keepsHistories: false);
            ReportFiles.WritePage(_folder, sweeps);
        }
    }

    private RunJob CreateJob(ExperimentPart part) => new(_source.File, _experiment.GetCell(part), part.Seed);
}

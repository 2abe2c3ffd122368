using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Engine.Storage.Files;

namespace DynamoKv.Web.Cli.Experiment;

/// <summary>
/// Stores experiment results in a folder. Each completed part is appended to {name}.parts.jsonl, so an interrupted
/// experiment can resume at the same size and repeats only its unfinished parts.
/// </summary>
internal sealed class ExperimentFolder(string folder)
{
    private const char FieldSeparator = '\t';
    private readonly Lock _gate = new();

    /// <summary>Loads the completed parts, discarding any partial line left by a killed process.</summary>
    public SortedDictionary<int, string> LoadCompletedParts(IExperiment experiment)
    {
        var completed = new SortedDictionary<int, string>();
        if (!ReconcileSetupFile(experiment) || !File.Exists(GetPartsPath(experiment)))
        {
            return completed;
        }

        foreach (var line in LineFile.Read(GetPartsPath(experiment)))
        {
            string[] fields = line.Split(FieldSeparator);
            if (fields is [var number, var name, var text] && int.TryParse(number, NumberStyles.None, CultureInfo.InvariantCulture, out var part)
                && part < experiment.Parts.Length && name == FormatPartName(experiment, experiment.Parts[part]) && text.EndsWith('}'))
            {
                completed[part] = text;
            }
        }

        AtomicFile.Write(GetPartsPath(experiment), string.Concat(completed.Select(one => FormatPartLine(experiment, experiment.Parts[one.Key], one.Value) + "\n")));
        return completed;
    }

    public void AppendPart(IExperiment experiment, ExperimentPart part, string line)
    {
        lock (_gate)
        {
            File.AppendAllText(GetPartsPath(experiment), FormatPartLine(experiment, part, line) + "\n");
        }
    }

    /// <summary>Returns true if the folder has results for a different version of the experiment's scenario.</summary>
    public bool HasOtherSetup(IExperiment experiment) =>
        File.Exists(GetSetupPath(experiment)) && !HasSetup(GetSetupPath(experiment), experiment.Setup);

    // The suffix avoids overwriting a scenario in the same folder.
    private string GetSetupPath(IExperiment experiment) => Path.Combine(folder, $"{experiment.Name}.setup.yaml");

    // Returns false if the scenario has changed, after renaming the file of outdated parts. Changes to the number of
    // seeds or sweep cells are detected by part name instead.
    private bool ReconcileSetupFile(IExperiment experiment)
    {
        var path = GetSetupPath(experiment);
        if (experiment.Setup is not { } setup || (File.Exists(path) && HasSetup(path, setup)))
        {
            return true;
        }

        var isCompatible = !File.Exists(path);
        if (!isCompatible && File.Exists(GetPartsPath(experiment)))
        {
            AtomicFile.Rename(GetPartsPath(experiment), FindUnusedBackupPath(experiment));
        }

        AtomicFile.Write(path, setup);
        return isCompatible;
    }

    private static bool HasSetup(string path, string? setup) => File.ReadAllText(path) == setup;

    private string FindUnusedBackupPath(IExperiment experiment) => Enumerable.Range(1, int.MaxValue)
        .Select(number => Path.Combine(folder, string.Create(CultureInfo.InvariantCulture, $"{experiment.Name}.parts.before-{number}.jsonl")))
        .First(path => !File.Exists(path));

    private string GetPartsPath(IExperiment experiment)
    {
        Directory.CreateDirectory(folder);
        return Path.Combine(folder, $"{experiment.Name}.parts.jsonl");
    }

    private static string FormatPartLine(IExperiment experiment, ExperimentPart part, string line) =>
        string.Create(CultureInfo.InvariantCulture, $"{part.Number}{FieldSeparator}{FormatPartName(experiment, part)}{FieldSeparator}{line}");

    // Parts are identified by name, because their numbering depends on the experiment size.
    private static string FormatPartName(IExperiment experiment, ExperimentPart part) =>
        string.Create(CultureInfo.InvariantCulture, $"{part.Case} seed {part.Seed} n {part.Trials}, one of {experiment.Parts.Length}");
}

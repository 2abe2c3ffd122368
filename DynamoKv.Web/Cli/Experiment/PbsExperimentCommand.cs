using DynamoKv.Engine.Experiments.Published;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Web.Cli.Experiment;

/// <summary>
/// Parses the "experiment pbs" command (probabilistically bounded staleness), which takes its latencies from a CSV file
/// or a scenario.
/// </summary>
internal static class PbsExperimentCommand
{
    private const string CommandName = "pbs";
    private const int QuickTrialCount = 1_000;
    private const int FullTrialCount = 20_000;

    /// <summary>Returns true if the arguments select the "pbs" experiment.</summary>
    /// <exception cref="SettingException">Options of "pbs" were given for another experiment.</exception>
    public static bool IsRequested(ExperimentArguments arguments)
    {
        var isRequested = arguments.Names is [CommandName, ..];
        if (arguments.LatencyFile is not null
            && (!isRequested || ScenarioSource.HasScenarioExtension(arguments.Names[^1])))
        {
            throw new SettingException(
                "Option --unit and the column options apply only to 'experiment pbs <latencies.csv>'. Remove them.");
        }

        return isRequested || arguments.Quorums == default
            ? isRequested
            : throw new SettingException("Options --n, --r and --w apply only to 'experiment pbs <latencies.csv>'.");
    }

    /// <summary>Creates the staleness experiment from the file named in the arguments.</summary>
    /// <param name="report">Receives the description of how a CSV file was read.</param>
    public static OwnStaleness CreateExperiment(ExperimentArguments arguments, TextWriter report)
    {
        if (arguments.Names is not [_, var path])
        {
            throw new SettingException(
                "'experiment pbs' requires exactly one file: either a scenario or a CSV file "
                + "of latencies with the columns write, ack, read and reply (in milliseconds).");
        }

        if (!File.Exists(path))
        {
            throw InputFile.CreateMissingError(path);
        }

        var trials = arguments.TrialMultiplier * (arguments.Size == ExperimentSize.Full ? FullTrialCount : QuickTrialCount);
        var scenario = ScenarioSource.HasScenarioExtension(path)
            ? LoadScenario(path, arguments)
            : CreateScenarioFromCsv(path, arguments, report);
        return new OwnStaleness(scenario, trials);
    }

    private static ScenarioFile LoadScenario(string path, ExperimentArguments arguments)
    {
        if (arguments.Quorums != default)
        {
            throw new SettingException(
                "Options --n, --r and --w cannot be used with a scenario, which defines "
                + "its own quorum. Omit these options, or add a sweep over cluster.quorum.r to the scenario.");
        }

        return ScenarioSource.Load(path).File;
    }

    private static ScenarioFile CreateScenarioFromCsv(string path, ExperimentArguments arguments, TextWriter report)
    {
        var n = arguments.Quorums.N ?? 3;
        int[] all = [.. Enumerable.Range(1, n)];
        var (reads, writes) = (arguments.Quorums.R ?? all, arguments.Quorums.W ?? all);
        if (reads.Concat(writes).FirstOrDefault(one => one > n) is > 0 and var tooLarge)
        {
            throw new SettingException($"R and W cannot be greater than N, but {tooLarge} is greater than {n}. Use --n to change N.");
        }

        if (new FileInfo(path).Length > LatencySamples.MaxFileBytes)
        {
            throw new SettingException(
                $"The file '{path}' is larger than the limit of {LatencySamples.MaxFileBytes >> 20} MiB. "
                + $"Use a random sample of its rows. The experiment needs at most {MeasuredLegs.MostValues:N0}.");
        }

        var letters = Path.GetFileNameWithoutExtension(path).ToLowerInvariant()
            .Select(letter => char.IsAsciiLetterOrDigit(letter) ? letter : ' ');
        var name = string.Join('-', string.Concat(letters).Split(' ', StringSplitOptions.RemoveEmptyEntries));
        try
        {
            var samples = LatencySamples.Read(
                TextDecoding.Decode(File.ReadAllBytes(path)), arguments.LatencyFile ?? LatencyCsvOptions.Default);
            report.WriteLine($"{path}: {string.Join($"{report.NewLine}  ", samples.ReadingReport)}");
            return MeasuredLegs.ToScenario(name.Length == 0 ? "latencies" : name, samples, n, reads, writes);
        }
        catch (FormatException problem)
        {
            throw new SettingException($"{path}: {problem.Message}");
        }
    }
}

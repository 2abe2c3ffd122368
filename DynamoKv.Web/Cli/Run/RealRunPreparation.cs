using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Storage.Files;
using DynamoKv.Web.Hosting;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Hosting.ScenarioNodes;
using DynamoKv.Web.RealRuns;
using DynamoKv.Web.RealRuns.Calibration;
using DynamoKv.Web.RealRuns.Faults;
using DynamoKv.Web.Sessions.Hosting;

namespace DynamoKv.Web.Cli.Run;

/// <summary>Performs the steps that --real and --calibrate add before the first run.</summary>
internal sealed class RealRunPreparation(RunArguments arguments, TextWriter errors)
{
    /// <summary>Prints what prevents a real run of the scenarios. Returns true if nothing does.</summary>
    public bool CheckSupport(IEnumerable<ScenarioSource> sources) =>
        Print(sources, "", RealScenarioRunner.FindProblems) == 0;

    /// <summary>Prints the cells of each sweep, and how real runs of the scenarios differ from simulations.</summary>
    public void PrintNotes(IReadOnlyList<ScenarioSource> sources)
    {
        foreach (var source in sources.Where(source => arguments.Cell is null && !source.File.Sweep.IsEmpty))
        {
            errors.WriteLine(TerminalText.Escape(
                $"Note: {source.Path}: Every cell of the sweep runs in turn. "
                + CellOption.DescribeChoices(source.File)));
        }

        Print(sources, "Note: ", RealRunSupport.FindNotes);
        if (OperatingSystem.IsWindows())
        {
            PreciseWait.RequestFineResolution();
            var resolution = PreciseWait.MeasureResolution(TimeProvider.System, PreciseWait.Block).TotalMilliseconds;
            errors.WriteLine(
                FormattableString.Invariant($"Note: The shortest wait on this machine takes {resolution:0.0} ms. ")
                + "Each network and disk delay can be about that much longer than the scenario specifies.");
        }
    }

    /// <summary>Calibrates the only scenario and saves the result. Returns null after printing an error.</summary>
    public async Task<ScenarioSource?> CalibrateAsync(
        IReadOnlyList<ScenarioSource> sources, CancellationToken cancellationToken)
    {
        var source = SelectScenario(sources);
        if (arguments.OutputFolder is { } folder)
        {
            WritableFolder.Prepare(folder, "--out");
            ResultsFolder.ValidateExistingRuns(folder, resumes: false, arguments.IsReal);
        }

        using var stop = new StopSignals(cancellationToken);
        try
        {
            await errors.WriteLineAsync(LatencyCalibrator.DescribeStart(source.File), CancellationToken.None);
            return Save(source, await LatencyCalibrator.CalibrateAsync(source.File, arguments.FirstPort, stop.Token));
        }
        catch (Exception failure) when (failure is RealRunException or OperationCanceledException)
        {
            await errors.WriteLineAsync(
                stop.Token.IsCancellationRequested ? "The calibration was interrupted." : failure.Message,
                CancellationToken.None);
            return null;
        }
    }

    private ScenarioSource SelectScenario(IReadOnlyList<ScenarioSource> sources)
    {
        if (sources is not [var source])
        {
            throw new SettingException("Option --calibrate requires a single scenario. Calibrate each one separately.");
        }

        if (arguments.OutputFolder is { } folder && Path.Combine(folder, CalibratedScenario.FileName) is var path
            && (source.FileName == CalibratedScenario.FileName || File.Exists(path)))
        {
            throw new SettingException(
                $"Cannot save the calibrated scenario, because the name '{path}' is taken. "
                + (File.Exists(path) ? "Choose a different --out folder." : "Rename the scenario."));
        }

        return source;
    }

    private ScenarioSource Save(ScenarioSource source, CalibratedScenario calibrated)
    {
        foreach (var line in calibrated.Report)
        {
            errors.WriteLine(line);
        }

        var yaml = calibrated.ToYaml();
        var path = Path.Combine(arguments.OutputFolder ?? "", CalibratedScenario.FileName);
        if (arguments.OutputFolder is not null)
        {
            AtomicFile.Write(path, yaml);
            errors.WriteLine($"The calibrated scenario was saved as {path}.");
        }

        // Real nodes keep the original latencies. The measured ones already include the machine's own delays.
        return arguments.IsReal ? source : new ScenarioSource(path, Encoding.UTF8.GetBytes(yaml), calibrated.File);
    }

    private int Print(
        IEnumerable<ScenarioSource> sources, string prefix, Func<ScenarioFile, ImmutableArray<string>> find)
    {
        string[] lines =
        [
            .. sources.SelectMany(source => RunJobs.FromScenarios([source.File with { Repeat = 1 }], arguments.Cell)
                .SelectMany(job => find(job.Cell.File)).Distinct().Select(text => $"{prefix}{source.Path}: {text}")),
        ];
        foreach (var line in lines)
        {
            errors.WriteLine(TerminalText.Escape(line));
        }

        return lines.Length;
    }
}

using System.CommandLine;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Storage.Files;
using DynamoKv.Web.Hosting;
using DynamoKv.Web.RealRuns;
using DynamoKv.Web.RealRuns.Calibration;

namespace DynamoKv.Web.Cli.Compare;

/// <summary>The 'compare' command, which compares simulated runs with runs on real processes.</summary>
internal sealed class CompareCommand : OfflineCommand
{
    private readonly Argument<string> _simulatedArgument = new("simulated")
    {
        Description = "Scenario file or folder of scenario files to simulate, or the results folder of simulated runs.",
    };

    private readonly Argument<string> _realArgument = new("real")
    {
        Description = "Results folder produced by 'run --real --out'.",
    };

    private readonly Option<string> _reportOption = CliOptions.Create(
        "--out", "file", "Write an HTML report with overlaid plots to this file.", ParseReportPath);

    private readonly Option<bool> _calibrateOption = CliOptions.CreateFlag(
        "--calibrate", "Measure network and disk latencies on real processes first, and simulate with them.");

    public CompareCommand()
        : base("compare", "Compare simulated runs with runs on real processes.")
    {
        Add(_simulatedArgument);
        Add(_realArgument);
        AddOptions(_reportOption, _calibrateOption);
    }

    public override string HelpNotes => """
        A scenario file is simulated with the production profile and the seeds of the real runs:

          dynamokv run scenario.yaml --real --repeat 5 --out real
          dynamokv compare scenario.yaml real --calibrate --out comparison.html

        Exit codes:
          0   The verdicts of every assertion agree.
          1   The verdicts of at least one assertion disagree.
          2   The comparison is inconclusive, or the runs could not be compared.
        """;

    protected override string FormatArgumentCountError(ParseResult result) =>
        "The 'compare' command requires two arguments: a scenario file or simulated results, and the results folder "
        + $"of real runs. {HelpHint}";

    protected override async Task<int> ExecuteAsync(
        ParseResult result, CommandContext context, CancellationToken cancellationToken)
    {
        var reportPath = result.GetValue(_reportOption);
        if (reportPath is not null)
        {
            WritableFolder.Prepare(Path.GetDirectoryName(Path.GetFullPath(reportPath))!, _reportOption.Name);
        }

        var builder = new ComparisonBuilder(
            result.GetRequiredValue(_simulatedArgument), result.GetRequiredValue(_realArgument), context.Error)
        {
            Calibrate = result.GetValue(_calibrateOption) ? CalibrateAsync : null,
        };
        try
        {
            var report = await builder.BuildAsync(cancellationToken);
            ComparisonTextWriter.Write(report, context.Output);
            if (reportPath is not null)
            {
                AtomicFile.Write(reportPath, ComparisonHtmlRenderer.Render(report));
                await context.Error.WriteLineAsync(
                    $"The report with the plots was saved as {reportPath}.", CancellationToken.None);
            }

            return report.ExitCode;
        }
        catch (Exception failure) when (failure is RealRunException or IOException or UnauthorizedAccessException)
        {
            await context.Error.WriteLineAsync(
                $"The 'compare' command failed: {failure.Message}", CancellationToken.None);
            return ExitCodes.Inconclusive;
        }
    }

    // While nodes are running, Ctrl+C must stop them and delete their folders before this process exits.
    private static async Task<CalibratedScenario> CalibrateAsync(ScenarioFile file, CancellationToken cancellationToken)
    {
        using var signals = new StopSignals(cancellationToken);
        try
        {
            return await LatencyCalibrator.CalibrateAsync(file, firstPort: null, signals.Token);
        }
        catch (OperationCanceledException canceled) when (signals.Token.IsCancellationRequested)
        {
            throw new RealRunException("The calibration was interrupted.", canceled);
        }
    }

    // Requiring the extension keeps a misplaced argument from overwriting a scenario or its results.
    private static string ParseReportPath(string path) =>
        path.EndsWith(".html", StringComparison.OrdinalIgnoreCase) && !Directory.Exists(path)
            ? path
            : throw CliOptions.CreateInvalidValueError("--out", path, "a file name that ends in .html");
}

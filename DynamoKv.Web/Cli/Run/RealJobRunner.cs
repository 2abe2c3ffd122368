// Executes the real runs of the 'run' command.
using DynamoKv.Engine.RunRecords;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Web.RealRuns;
using DynamoKv.Web.RealRuns.Evidence;

namespace DynamoKv.Web.Cli.Run;

/// <summary>Executes one run, as <see cref="RealScenarioRunner"/> does.</summary>
internal delegate Task<RealRunResult> RealRunExecutor(
    ScenarioFile file, ulong seed, int? firstPort, Action<TimeSpan>? onAdvanced, CancellationToken cancellationToken);

/// <summary>Executes runs on real processes, one at a time, and reports their progress.</summary>
/// <param name="isTerminal">Whether the scenario time can be shown on a line that is updated in place.</param>
internal sealed class RealJobRunner(TextWriter errors, bool isTerminal, int? firstPort, RealRunExecutor execute)
{
    /// <summary>Returns false if Ctrl+C or an error ended the batch early. The reason has then been printed.</summary>
    public async Task<bool> RunAsync(
        IReadOnlyList<RunJob> jobs, ResultsFolder? folder, PooledRuns records,
        CancellationToken cancellationToken)
    {
        using var stop = new StopSignals(cancellationToken);
        foreach (var (index, job) in jobs.Index())
        {
            var cell = job.Cell.Title.Length == 0 ? "" : $" ({job.Cell.Title})";
            await errors.WriteLineAsync(
                string.Create(
                    CultureInfo.InvariantCulture,
                    $"Real run {index + 1:N0} of {jobs.Count:N0}: {job.File.Name}{cell}, seed {job.Seed}, "
                    + $"{ScenarioRunner.GetDuration(job.Cell.File).TotalSeconds:0.###} s."),
                CancellationToken.None);
            if (await TryRunAsync(job, folder, records, stop.Token) is { } reason)
            {
                await errors.WriteLineAsync(
                    folder is null || records.Records.Count == 0
                        ? reason
                        : $"{reason} The results so far were kept. Add --resume to continue.",
                    CancellationToken.None);
                return false;
            }
        }

        return true;
    }

    // Returns the reason to end the batch, or null to continue.
    private async Task<string?> TryRunAsync(
        RunJob job, ResultsFolder? folder, PooledRuns records, CancellationToken cancellationToken)
    {
        // The recording must name the placement that the nodes had, because the Lab draws its ring from the file.
        var file = ExecutedScenario.Restrict(job.Cell.File);
        SimulatedImpact simulation;
        RealRunResult result;
        try
        {
            cancellationToken.ThrowIfCancellationRequested();

            // The simulation comes first, so that canceling it cannot discard a finished real run.
            simulation = SimulatedImpact.Measure(file, job.Seed, cancellationToken);
            result = await execute(file, job.Seed, firstPort, isTerminal ? ShowTime() : null, cancellationToken);
        }
        catch (Exception failure) when (failure is RealRunException or OperationCanceledException)
        {
            return cancellationToken.IsCancellationRequested ? RealScenarioRunner.CanceledMessage : failure.Message;
        }
        finally
        {
            if (isTerminal)
            {
                TerminalSafeWriter.ReplaceLine(errors, "");
            }
        }

        var record = result.Record with { Scenario = job.File.Name, Cell = job.Cell.Title, Simulation = simulation };
        records.Add(record);
        folder?.AddRealRun(record, file, result);
        if (record.Real is { OverloadedBecause: { } overload })
        {
            await errors.WriteLineAsync($"  Overloaded: {overload}", CancellationToken.None);
        }

        return record.Real is { Interrupted: true } ? record.StoppedBecause : null;
    }

    private Action<TimeSpan> ShowTime()
    {
        errors.Write("  Starting and warming up the nodes");
        var shown = -1;
        return time =>
        {
            if ((int)time.TotalSeconds > shown)
            {
                shown = (int)time.TotalSeconds;
                TerminalSafeWriter.ReplaceLine(errors, string.Create(CultureInfo.InvariantCulture, $"  {shown:N0} s"));
            }
        };
    }
}

using DynamoKv.Engine.Archive;
using DynamoKv.Web.Sessions.Experiments;

namespace DynamoKv.Web.Hosting;

/// <summary>
/// Runs queued experiments one at a time, using half of the processors. If several servers share a data folder, only
/// one of them runs experiments.
/// </summary>
internal sealed class ExperimentWorker(ExperimentScheduler scheduler, ArchiveDatabase archive, ILogger<ExperimentWorker> log) : BackgroundService
{
    private static readonly int DegreeOfParallelism = Math.Max(1, Environment.ProcessorCount / 2);
    private static readonly TimeSpan PollInterval = TimeSpan.FromSeconds(2);

    /// <inheritdoc/>
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        await Task.Yield(); // Let the server continue starting.
        try
        {
            using var experimentLock = await AcquireExperimentLockAsync(stoppingToken);
            while (!stoppingToken.IsCancellationRequested)
            {
                await RunQueuedExperimentsAsync(stoppingToken);
                await scheduler.WaitForWorkAsync(PollInterval, stoppingToken);
            }
        }
        catch (OperationCanceledException) when (stoppingToken.IsCancellationRequested)
        {
            // The server is shutting down. An unfinished experiment resumes at the next start.
        }
    }

    private async Task RunQueuedExperimentsAsync(CancellationToken stop)
    {
        try
        {
            while (scheduler.TakeNext() is { } next && !stop.IsCancellationRequested)
            {
                await scheduler.RunAsync(next, DegreeOfParallelism, stop);
            }
        }
        catch (StoreFailedException failed)
        {
            log.LogWarning("Experiments are on hold because the archive database is unavailable: {Reason}", failed.Message);
        }
    }

    private async Task<ExperimentRunnerLock> AcquireExperimentLockAsync(CancellationToken stop)
    {
        while (true)
        {
            var experimentLock = ExperimentRunnerLock.TryAcquire(archive.Path);
            scheduler.IsRunByAnotherServer = experimentLock is null;
            if (experimentLock is not null)
            {
                return experimentLock;
            }

            await Task.Delay(PollInterval, stop);
        }
    }
}

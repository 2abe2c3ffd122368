using DynamoKv.Engine.Archive.Runs;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Sessions.Archive;
using DynamoKv.Web.Sessions.Monitoring;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Web.Sessions.Registry;

/// <summary>
/// Ensures that a main run always exists. Restores the previous main run at startup, and starts a new run if the
/// restore fails or the current run stops. Thread-safe.
/// </summary>
internal sealed class MainRunSupervisor
{
    private const string Name = RunRegistry.MainName;

    private readonly Lock _gate = new();
    private readonly SimulationSessionFactory _sessions;
    private readonly SimulationOptions _options;
    private readonly IOperationObserver? _observer;
    private readonly ILogger _logger;
    private readonly bool _ownsDataFolder;
    private volatile IManagedRun _current;
    private bool _isShutDown;

    /// <param name="ownsDataFolder">False if another server was already using the data folder.</param>
    public MainRunSupervisor(
        SimulationSessionFactory sessions, SimulationOptions options, RunArchiveService? archive, bool ownsDataFolder,
        IOperationObserver? observer, TimeProvider time, ILogger logger)
    {
        (_sessions, _options, _ownsDataFolder, _observer, _logger) = (sessions, options, ownsDataFolder, observer, logger);
        _current = CreateInitialRun(archive, time);
        if (_current is RestoringRun placeholder)
        {
            BackgroundWork = Task.Run(() => Restore(placeholder, archive!));
            BackgroundWork.Wait(options.RestoreWaitTime); // Most runs are short, so users rarely see the placeholder.
        }
    }

    public IManagedRun Current => _current;

    /// <summary>Completes when the initial run has been restored and the replaced runs have been saved.</summary>
    public Task BackgroundWork { get; private set; } = Task.CompletedTask;

    public IManagedRun Restart(RunCreationOptions plan)
    {
        var previous = _current;
        if (TryReplace(previous, _sessions.Create(Name, plan with { Privacy = RunPrivacy.Public })))
        {
            previous.Dispose();
        }

        return _current;
    }

    /// <summary>Starts a new main run if the session that stopped is still the main run.</summary>
    public void ReplaceStopped(SimulationSession stopped)
    {
        if (stopped != _current)
        {
            return;
        }

        var saved = stopped.ArchiveStatus.ArchiveId is { } id
            ? $"is saved with its keys as {RunArchiveService.FormatRunName(id)} on the Runs page"
            : "was not saved";
        var cause = stopped.Current.Playback.LastEvent >= _options.MaxLogEntries
            ? string.Create(CultureInfo.InvariantCulture, $"reached its limit of {_options.MaxLogEntries:N0} events")
            : "could not continue";
        IManagedRun next;
        try
        {
            next = StartNew(
                $"A new cluster was started because the previous one {cause}. The previous cluster {saved}.");
        }
        catch (Exception error)
            when (error is StoreFailedException or StoreFullException or IOException or UnauthorizedAccessException)
        {
            SessionLogMessages.RunFailed(_logger, Name, error); // The next call tries again.
            return;
        }

        if (TryReplace(stopped, next))
        {
            var earlierWork = BackgroundWork;
            BackgroundWork = Task.Run(async () =>
            {
                await earlierWork;
                stopped.Dispose(); // Disposing the run saves its log, which is slow.
            });
        }
    }

    /// <summary>Prevents further replacements. Returns false if the supervisor was already shut down.</summary>
    public bool TryShutDown()
    {
        lock (_gate)
        {
            var wasRunning = !_isShutDown;
            _isShutDown = true;
            return wasRunning;
        }
    }

    /// <summary>Returns a new run, or a placeholder that reports progress while the previous run is restored.</summary>
    private IManagedRun CreateInitialRun(RunArchiveService? archive, TimeProvider time)
    {
        if (!_ownsDataFolder)
        {
            return StartNew(
                "Another server is using this data folder, so this server started a temporary cluster whose data is "
                + "lost when this server stops. To run a persistent cluster, use --data to specify a different "
                + "folder.");
        }

        if (archive?.All.Where(run => run.Name == Name).MaxBy(run => run.Id) is not { } stored)
        {
            return StartNew(null);
        }

        var file = ScenarioReader.ReadStored(archive.GetScenarioText(stored.Id)!).File;
        if (GetReasonNotToRestore(stored, file) is { } reason)
        {
            return StartNew($"A new cluster was started because {reason}. {DescribeArchiveLocation(stored)}");
        }

        return file is not null
            ? new RestoringRun(stored, file, time)
            : StartNew(
                "A new cluster was started because the previous one was saved by an incompatible version of "
                + $"DynamoKv. {DescribeArchiveLocation(stored)}");
    }

    private string? GetReasonNotToRestore(StoredRun stored, ScenarioFile? file)
    {
        var (seed, n, r, w) = (_options.Seed, _options.Quorum.N, _options.Quorum.R, _options.Quorum.W);
        var hasOtherQuorum = stored.Quorum is { } quorum && (quorum.N, quorum.R, quorum.W) != (n, r, w);
        return stored.StoppedBecause is not null ? "the previous one had stopped"
            : stored.Seed != seed || hasOtherQuorum ? string.Create(
                CultureInfo.InvariantCulture, $"the settings changed (now seed {seed}, N = {n}, R = {r}, W = {w})")
            : file is not null && file.Cluster.Nodes.Length != _options.NodeCount
                ? $"the settings changed (now {CountedNoun.Format(_options.NodeCount, "node")})"
            : null;
    }

    private static string DescribeArchiveLocation(StoredRun stored) =>
        $"The previous cluster is listed as {RunArchiveService.FormatRunName(stored.Id)} on the Runs page.";

    private SimulationSession StartNew(string? reason)
    {
        if (reason is not null)
        {
            SessionLogMessages.MainRunReplaced(_logger, reason);
        }

        var plan = RunCreationOptionsFactory.ForDefaultRun(_options, _options.Seed);
        plan = plan with { Privacy = RunPrivacy.Public, ReplacementReason = reason, IsTransient = !_ownsDataFolder };
        return _sessions.Create(Name, plan, _observer);
    }

    private void Restore(RestoringRun placeholder, RunArchiveService archive)
    {
        var stored = placeholder.Stored;
        IManagedRun next;
        try
        {
            var plan = RunCreationOptionsFactory.ForRestore(placeholder.File, stored, archive, placeholder.Monitor);
            next = _sessions.Create(Name, plan, _observer);
        }
        catch (OperationCanceledException) when (_isShutDown)
        {
            return; // Leave the archived run unchanged for the next startup.
        }
        catch (OperationCanceledException)
        {
            next = StartNew($"The restore was canceled and a new cluster was started. {DescribeArchiveLocation(stored)}");
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            // The server needs a main run regardless of the error.
            var reason = error.Message;
            if (error is not RunReadOnlyException)
            {
                SessionLogMessages.RunFailed(_logger, Name, error);
                reason = "An internal error occurred during replay. See the server log for details.";
            }

            next = StartNew(
                $"A new cluster was started because the previous one ({RunArchiveService.FormatRunName(stored.Id)} on the Runs "
                + $"page) could not be restored. {reason}");
        }

        TryReplace(placeholder, next);
        placeholder.MarkCompleted();
    }

    /// <summary>
    /// Replaces the main run. Closes the new run instead if the expected run was already replaced or the server has
    /// stopped.
    /// </summary>
    private bool TryReplace(IManagedRun expected, IManagedRun next)
    {
        lock (_gate)
        {
            if (_current == expected && !_isShutDown)
            {
                _current = next;
                return true;
            }
        }

        next.Dispose();
        return false;
    }
}

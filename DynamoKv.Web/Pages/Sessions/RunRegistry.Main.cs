// The part of the registry that sees to it that there is always a main run.
using DynamoKv.Engine.Archive.Runs;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Sessions.Stored;

namespace DynamoKv.Web.Sessions;

public sealed partial class RunRegistry
{
    private readonly IOperationWatch? _watch;
    private volatile IOwnRun _main;
    private Task _background = Task.CompletedTask;

    /// <inheritdoc/>
    public IClusterSession Main => _main;

    /// <summary>
    /// The run that was the main one when the last server stopped goes on where it stood; where that takes long, a
    /// stand-in tells how far it is. It is begun anew when there is none, when it can't go on, and when this server is
    /// to have another cluster.
    /// </summary>
    private IOwnRun BeginMain()
    {
        if (!_stores.IsFirst)
        {
            return FreshMain(
                "Another server is using this data folder, so this server started a temporary cluster whose data is lost when this server stops. "
                + "To run a persistent cluster, use --data to specify a different folder.");
        }

        if (_storedRuns?.All.Where(run => run.Name == MainName).MaxBy(run => run.Id) is not { } stored)
        {
            return FreshMain(null);
        }

        if (WhyNotOn(stored) is { } why)
        {
            return FreshMain(why);
        }

        return ScenarioReader.Read(_storedRuns.TextOf(stored.Id)!).File is { } file
            ? new ReturningRun(stored, file, _time)
            : FreshMain($"A new cluster was started because the previous one was saved by an incompatible version of DynamoKv. "
                + $"The previous cluster is listed as {StoredRuns.NameOf(stored.Id)} on the Runs page.");
    }

    private string? WhyNotOn(StoredRun stored)
    {
        var kept = StoredRuns.NameOf(stored.Id);
        var (n, r, w) = (_options.Quorum.N, _options.Quorum.R, _options.Quorum.W);
        return stored.StoppedBecause is not null ? $"A new cluster was started because the previous one had stopped. The previous cluster is listed as {kept} on the Runs page."
            : stored.Seed != _options.Seed || (stored.Quorum is { } quorum && (quorum.N, quorum.R, quorum.W) != (n, r, w)) ? string.Create(
                CultureInfo.InvariantCulture,
                $"A new cluster was started because the settings changed (now seed {_options.Seed}, N = {n}, R = {r}, W = {w}). The previous cluster is listed as {kept} on the Runs page.")
            : null;
    }

    private SimulationSession FreshMain(string? because)
    {
        if (because is not null)
        {
            RegistryLogMessages.BeganAnew(_log, because);
        }

        return Open(MainName, Demo(_options.Seed) with { BegunBecause = because, IsPassing = !_stores.IsFirst }, _watch);
    }

    private void BringBack(ReturningRun back)
    {
        IOwnRun next;
        try
        {
            next = Open(MainName, PlanOf(back.File, back.Stored, back.Watch), _watch);
        }
        catch (OperationCanceledException) when (_isDisposed)
        {
            return; // the server stops: what was kept stays as it is
        }
        catch (OperationCanceledException)
        {
            next = FreshMain($"The restore was canceled and a new cluster was started. The previous cluster is listed as {StoredRuns.NameOf(back.Stored.Id)} on the Runs page.");
        }
        catch (Exception broken) when (broken is not OutOfMemoryException)
        {
            // Whatever keeps the old run from going on must not leave the server without one.
            var reason = broken is RunRecordedException ? broken.Message : "An internal error occurred during replay. See the server log for details.";
            if (broken is not RunRecordedException)
            {
                SessionLogMessages.RunBroke(_log, MainName, broken);
            }

            next = FreshMain($"A new cluster was started because the previous one ({StoredRuns.NameOf(back.Stored.Id)} on the Runs page) could not be restored. {reason}");
        }

        Replace(back, next);
        back.End();
    }

    /// <inheritdoc/>
    void IRunFactory.Follow(SimulationSession session)
    {
        if (session != _main)
        {
            return;
        }

        var kept = session.Keeping.StoredAs is { } id ? $"is saved with its keys as {StoredRuns.NameOf(id)} on the Runs page" : "was not saved";
        var why = session.Current.Playback.LastEvent >= _options.MaxLogEntries
            ? string.Create(CultureInfo.InvariantCulture, $"reached its limit of {_options.MaxLogEntries:N0} events")
            : "could not continue";
        IOwnRun next;
        try
        {
            next = FreshMain($"A new cluster was started because the previous one {why}. The previous cluster {kept}.");
        }
        catch (Exception trouble) when (trouble is StoreFailedException or StoreFullException or IOException or UnauthorizedAccessException)
        {
            SessionLogMessages.RunBroke(_log, MainName, trouble); // whoever asks next tries again
            return;
        }

        if (Replace(session, next))
        {
            var before = _background;
            _background = Task.Run(async () =>
            {
                await before;
                session.Dispose(); // keeps its log, which takes a while
            });
        }
    }

    /// <summary>
    /// False: another run is the main one already, or the server has stopped; then the new one is closed.
    /// </summary>
    private bool Replace(IOwnRun old, IOwnRun next)
    {
        lock (_gate)
        {
            if (_main == old && !_isDisposed)
            {
                _main = next;
                return true;
            }
        }

        next.Dispose();
        return false;
    }
}

/// <summary>What the registry writes to the server's log.</summary>
internal static partial class RegistryLogMessages
{
    [LoggerMessage(Level = LogLevel.Warning, Message = "{Reason}")]
    public static partial void BeganAnew(ILogger log, string reason);
}

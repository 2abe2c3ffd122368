using DynamoKv.Engine.Archive.Runs;
using DynamoKv.Web.Sessions.Archive;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.UI.Player.Runs;

namespace DynamoKv.Web.UI.Lab;

/// <summary>Handles a link to a run that is no longer open: finds the run in the archive and reopens it.</summary>
internal sealed class MissingRunRecovery(DisplayedRun run, PageTaskRunner tasks, IRunRegistry registry, PageRunTracker runs)
{
    /// <summary>The name of the run or fork in the URL if it is not open; otherwise, null.</summary>
    public string? Name { get; private set; }

    public StoredRun? ArchivedRun { get; private set; }

    public bool IsReopening { get; private set; }

    /// <summary>Searches the archive, once per name, for the missing fork or run.</summary>
    public void Update(string runName, string? branch)
    {
        string[] missing = !run.IsOpen ? [.. new[] { branch, runName }.OfType<string>()]
            : run.Session.Name == (branch ?? runName) ? []
            : [branch!];
        if (missing.FirstOrDefault() != Name)
        {
            ArchivedRun = missing.Select(FindArchived).OfType<StoredRun>().FirstOrDefault();
            Name = missing.FirstOrDefault();
        }
    }

    /// <param name="show">Displays the reopened run, given its archived name and its new name.</param>
    public async Task ReopenAsync(Action<string?, string> show)
    {
        var archived = ArchivedRun!;
        IsReopening = true;
        try
        {
            var session = await Task.Run(() => runs.Open(() => registry.Open(archived.Id)));
            if (session is RecordedSession)
            {
                tasks.ShowInfo(session.Restrictions.SpeedDisabledReason ?? RunsText.Recorded);
            }

            Name = null;
            show(archived.Name, session.Name);
        }
        catch (Exception error) when (UserFacingErrors.IsExpected(error))
        {
            tasks.ReportFailure(error);
        }
        finally
        {
            IsReopening = false;
        }
    }

    private StoredRun? FindArchived(string name)
    {
        try
        {
            return registry.StoredRuns?.Find(name);
        }
        catch (StoreFailedException)
        {
            return null; // An unreadable archive is treated as empty.
        }
    }
}

using DynamoKv.Engine.Archive.Runs;
using DynamoKv.Web.Sessions.Archive;
using DynamoKv.Web.Sessions.Links;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.UI.Player.Runs;

namespace DynamoKv.Web.UI.Lab;

/// <summary>Offers to reopen a closed run that the user navigates to, or that did not open with the page.</summary>
internal sealed class MissingRunRecovery(DisplayedRun run, PageTaskRunner tasks, SharedLinkResolver links)
{
    private bool _wasMissing;

    public StoredRun? ArchivedRun { get; private set; }

    public bool IsReopening { get; private set; }

    public void Update(string name) => ArchivedRun = run.IsOpen ? null : links.FindClosedRun(name);

    /// <summary>Call after every render. A run that replaces the notice removes the focused button.</summary>
    /// <param name="focus">Moves the focus into the run's page.</param>
    public Task RestoreFocusAsync(string name, Func<Task> focus)
    {
        var hasReplacedNotice = _wasMissing && run.IsOpen;
        _wasMissing = !run.IsOpen && name != HomeRunSelector.OwnRunAlias;
        return hasReplacedNotice ? focus() : Task.CompletedTask;
    }

    /// <param name="show">Displays the reopened run, given its name.</param>
    public async Task ReopenAsync(Action<string> show)
    {
        if (IsReopening || ArchivedRun is not { } archived)
        {
            return; // The button stays enabled, because a disabled button would lose the focus.
        }

        IsReopening = true;
        try
        {
            var session = await Task.Run(() => links.Reopen(archived, monitor: null));
            if (session is RecordedSession)
            {
                tasks.ShowInfo(session.Restrictions.SpeedDisabledReason ?? RunsText.Recorded);
            }

            show(session.Name);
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
}

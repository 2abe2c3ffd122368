using DynamoKv.Engine.Archive.Runs;
using DynamoKv.Web.Sessions.Archive;
using DynamoKv.Web.Sessions.Links;
using DynamoKv.Web.UI.Player.Runs;

namespace DynamoKv.Web.UI.Lab;

/// <summary>Offers to reopen a closed run that the user navigates to, or that did not open with the page.</summary>
internal sealed class MissingRunRecovery(DisplayedRun run, PageTaskRunner tasks, SharedLinkResolver links)
{
    public StoredRun? ArchivedRun { get; private set; }

    public bool IsReopening { get; private set; }

    public void Update(string name) => ArchivedRun = run.IsOpen ? null : links.FindClosedRun(name);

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

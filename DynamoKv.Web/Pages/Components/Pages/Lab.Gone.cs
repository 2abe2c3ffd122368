// The part of the workbench that explains links to what is not there any more, and leads back to it.
using DynamoKv.Engine.Archive.Runs;
using DynamoKv.Web.Components.Shared;
using DynamoKv.Web.Components.Views;
using DynamoKv.Web.Sessions.Stored;
using MudBlazor;

namespace DynamoKv.Web.Components.Pages;

public sealed partial class Lab
{
    private string? _gone;
    private StoredRun? _kept;
    private bool _isOpening;

    /// <summary>What is wrong with the moment of the link, in a sentence; null: nothing.</summary>
    private string? MomentProblem => Event switch
    {
        null => string.IsNullOrEmpty(EventWord) ? null : TextTemplate.Fill(LabText.NoMoment, EventWord),
        { } asked when asked > State.Head || asked < State.Oldest => TextTemplate.Fill(LabText.MomentGone, asked, State.Cursor),
        _ => null,
    };

    /// <summary>
    /// What of the link is not open: the branch first, for that is what it shows. What is kept of it is looked up once.
    /// </summary>
    private void LookForGone()
    {
        string[] names = HasRun && Session.Name == (Branch ?? Run) ? [] : HasRun ? [Branch!] : [.. new[] { Branch, Run }.OfType<string>()];
        if (names.FirstOrDefault() != _gone)
        {
            _kept = names.Select(KeptAs).OfType<StoredRun>().FirstOrDefault();
            _gone = names.FirstOrDefault();
        }
    }

    private StoredRun? KeptAs(string name)
    {
        try
        {
            return Registry.StoredRuns?.Find(name);
        }
        catch (StoreFailedException)
        {
            return null; // an archive that can't be read offers nothing
        }
    }

    /// <summary>Opens what is kept of the run, where the link points to.</summary>
    private async Task OpenAgainAsync()
    {
        var (kept, moment) = (_kept!, Event);
        _isOpening = true;
        try
        {
            var session = await Task.Run(() => Runs.Open(() => Registry.Open(kept.Id)));
            if (session is RecordedSession)
            {
                Notices.Add(session.Limits.Speed ?? RunsText.Recorded, Severity.Info);
            }

            _gone = null;
            var isBranch = Branch is not null && (kept.Name == Branch || HasRun);
            Navigation.NavigateTo(new MomentAddress(isBranch ? Run : session.Name, isBranch ? session.Name : null, moment, Shown, Chosen).Write(), replace: true);
            OnParametersSet(); // a run that has its old name back does not change the address
        }
        catch (Exception refused) when (Refusals.Covers(refused))
        {
            Notices.Add(TextTemplate.Fill(PlayText.RunFailed, LoggedText.ForDisplay(refused.Message)), Severity.Warning);
        }
        finally
        {
            _isOpening = false;
        }
    }
}

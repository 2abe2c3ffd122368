using DynamoKv.Engine.Assignments;
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.UI.Shared.Interop;
using Microsoft.AspNetCore.Components.Routing;

namespace DynamoKv.Web.UI.Course.Homework;

/// <summary>The overview of an assignment, for the student who works on it.</summary>
public sealed partial class HomeworkPage : IDisposable
{
    private readonly ComponentLifetime _lifetime = new();
    private bool _isRestored;
    private bool _isScoring;
    private StudentWork? _shownWork;
    private string _typedStudent = "";
    private string? _studentError;

    [Inject] private HomeworkSession Session { get; set; } = null!;
    [Inject] private HomeworkScoreCache Scores { get; set; } = null!;
    [Inject] private NavigationManager Navigation { get; set; } = null!;
    [Inject] private IVisitorAccessor Visitor { get; set; } = null!;

    private string Title => Session.Assignment?.Title ?? HomeworkPageText.Title;

    private string Description => Session.Assignment is { } assignment
        ? TextTemplate.Format(HomeworkPageText.Summary, assignment.Id, assignment.Items.Length, assignment.MaxPoints)
        : HomeworkPageText.Lead;

    private string StudentHint => Session.Work is { } work
        ? TextTemplate.Format(HomeworkPageText.WorkingAs, work.Submission.Student)
        : HomeworkPageText.StudentIdHint;

    /// <summary>Scoring runs simulations, which needs the same permission as creating a run.</summary>
    private string? ScoringDisabledReason => Visitor.Current.GetDenialReason(AccessScope.Read);

    public void Dispose()
    {
        Navigation.LocationChanged -= OnLocationChanged;
        Session.Changed -= Refresh;
        Session.Notice = null;
        _lifetime.Cancel();
        _lifetime.Dispose();
    }

    protected override void OnInitialized()
    {
        Navigation.LocationChanged += OnLocationChanged;
        Session.Changed += Refresh;
    }

    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (firstRender)
        {
            await Session.RestoreAsync();
            await OpenLinkAsync(Navigation.Uri);
            _isRestored = true;
            Refresh();
            await Session.ReloadAnswersAsync();
        }
        else if (_isRestored && !_isScoring && ScoringDisabledReason is null)
        {
            await ScoreAnswersAsync();
        }
    }

    private void Refresh() => _ = InvokeAsync(() =>
    {
        if (_shownWork != Session.Work)
        {
            (_shownWork, _typedStudent, _studentError) = (Session.Work, Session.Work?.Submission.Student ?? "", null);
        }

        StateHasChanged();
    });

    // Pasting another assignment's link changes only the fragment, so the page is not created again.
    private void OnLocationChanged(object? sender, LocationChangedEventArgs args) =>
        _ = InvokeAsync(() => OpenLinkAsync(args.Location));

    private Task OpenLinkAsync(string address) =>
        AssignmentLink.IsLink(address) ? Session.OpenLinkAsync(address) : Task.CompletedTask;

    private async Task OpenFileAsync(string text)
    {
        var before = Session.Assignment;
        await Session.OpenFileAsync(text);
        if (!ReferenceEquals(before, Session.Assignment) && AssignmentLink.IsLink(Navigation.Uri))
        {
            Navigation.NavigateTo(Navigation.BaseUri + AssignmentLink.PagePath); // A reload would reopen the link.
        }
    }

    private Task OpenSampleAsync() => OpenFileAsync(ExampleAssignment.Read());

    private async Task SelectStudentAsync()
    {
        _studentError = StudentIds.FindProblem(_typedStudent ?? "");
        if (_studentError is null)
        {
            await Session.SelectStudentAsync(_typedStudent!);
        }
    }

    private async Task ScoreAnswersAsync()
    {
        _isScoring = true;
        try
        {
            while (!_lifetime.IsCanceled && await Scores.ScoreNextAsync(null, _lifetime.Token))
            {
                StateHasChanged();
            }
        }
        catch (OperationCanceledException) when (_lifetime.IsCanceled)
        {
            // The student has left the page.
        }
        finally
        {
            _isScoring = false;
        }
    }

    private string GetItemTitle(string itemId) =>
        Session.Assignment?.Items.FirstOrDefault(item => item.Id == itemId)?.Title ?? itemId;

    private HomeworkItemStatus? GetStatus(AssignmentItem item) =>
        Session is { Assignment: { } assignment, Work: { } work }
            ? HomeworkItemStatus.Of(assignment, item, work.Submission, Scores.Find(item), ScoringDisabledReason)
            : null;
}

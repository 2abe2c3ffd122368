using DynamoKv.Engine.Assignments;
using DynamoKv.Engine.Challenges;
using DynamoKv.Engine.Practice;
using DynamoKv.Web.UI.Course.Challenges;
using DynamoKv.Web.UI.Shared.Interop;

namespace DynamoKv.Web.UI.Course.Homework;

/// <summary>Plays one item of the open assignment. Returns to the overview if the item cannot be found.</summary>
public sealed partial class HomeworkItemPage
{
    private AssignmentItem? _item;
    private AssignmentItem? _focusedItem;
    private ElementReference _root;
    private StudentWork _work = null!;
    private ChallengeStart? _challenge;
    private GradedChallengeRecorder _recorder = null!;
    private GradedLessonRecorder? _lesson;
    private ImmutableArray<PracticeQuestion> _questions = [];

    [SupplyParameterFromQuery(Name = "id")] public string? ItemId { get; set; }

    [Inject] private HomeworkSession Session { get; set; } = null!;
    [Inject] private HomeworkScoreCache Scores { get; set; } = null!;
    [Inject] private NavigationManager Navigation { get; set; } = null!;

    private AssignmentItem? NextItem => Session.Assignment?.Items.SkipWhile(item => item.Id != ItemId).ElementAtOrDefault(1);

    internal static string GetAddress(string itemId) =>
        $"{AssignmentLink.PagePath}/item?id={Uri.EscapeDataString(itemId)}";

    protected override async Task OnParametersSetAsync()
    {
        await Session.RestoreAsync();
        var item = Session.Assignment?.Items.FirstOrDefault(candidate => candidate.Id == ItemId);
        if (item is null || Session.Work is not { } work)
        {
            // The query is also cleared when the student leaves for another page, which must not be redirected.
            if (Navigation.ToBaseRelativePath(Navigation.Uri).StartsWith("homework/item", StringComparison.Ordinal))
            {
                Navigation.NavigateTo(AssignmentLink.PagePath, replace: true);
            }
        }
        else if (!ReferenceEquals(item, _item))
        {
            await work.LoadAsync(); // Another tab may have saved an answer.
            await work.Attempts.LoadAsync();
            Open(item, work);
        }
    }

    // The router cannot move the focus, because the item's heading appears after the first render.
    protected override async Task OnAfterRenderAsync(bool firstRender)
    {
        if (_root.Context is not null && !ReferenceEquals(_focusedItem, _item))
        {
            _focusedItem = _item;
            await SafeJsInterop.TryInvokeAsync(() => _root.FocusAsync(preventScroll: true));
        }
    }

    private static string GetTyped(ItemAnswer? answer, int index) =>
        (answer as ItemAnswer.ToQuestions)?.Typed.ElementAtOrDefault(index) ?? "";

    private void Open(AssignmentItem item, StudentWork work)
    {
        var variant = new AssignmentVariant(Session.Assignment!, work.Submission.Student);
        (_item, _work, _recorder) = (item, work, new(work, item, Scores));
        _challenge = item is AssignmentItem.OfChallenge challenge
            ? new ChallengeStart(variant.ChallengeOf(challenge), _recorder.Initial)
            : null;
        _lesson = item is AssignmentItem.OfLesson lesson
            ? new(work, item.Id, variant.LessonOf(lesson)) { Allowed = Session.Assignment!.Allow }
            : null;
        _questions = item is AssignmentItem.OfQuestions questions ? variant.QuestionsOf(questions) : [];
    }

    private string GetTyped(int index) => GetTyped(_work.Find(_item!.Id), index);

    private void RecordTyped(int index, string typed)
    {
        var indexes = Enumerable.Range(0, _questions.Length);
        _work.Update(_item!.Id, answer =>
            new ItemAnswer.ToQuestions([.. indexes.Select(other => other == index ? typed : GetTyped(answer, other))]));
    }
}

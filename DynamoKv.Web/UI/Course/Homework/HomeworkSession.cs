using DynamoKv.Engine.Assignments;
using DynamoKv.Engine.Scenarios.Shapes;
using DynamoKv.Web.Sessions.Hosting;

namespace DynamoKv.Web.UI.Course.Homework;

/// <summary>
/// The assignment and the student of a browser tab. The work of every student ID stays in memory until the tab closes,
/// so changing the ID or the assignment loses nothing even if browser storage fails.
/// </summary>
internal sealed class HomeworkSession(HomeworkStorage storage, AssignmentSources sources)
{
    private const string AssignmentName = "assignment";
    private const string StudentName = "student";

    private readonly Dictionary<(string Assignment, string Student), StudentWork> _works = [];
    private Task? _restoring;
    private bool _isSelectionUnsaved;

    /// <summary>Raised when a save has finished, and when the assignment or the student may have changed.</summary>
    public event Action? Changed;

    public Assignment? Assignment { get; private set; }

    /// <summary>The text of the assignment file.</summary>
    public string AssignmentText { get; private set; } = "";

    /// <summary>The current student's answers, or null until a student ID has been entered.</summary>
    public StudentWork? Work { get; private set; }

    /// <summary>The outcome of the last attempt to open something, if the user needs to know it.</summary>
    public HomeworkNotice? Notice { get; set; }

    /// <summary>Answers from a submission file that differ from this browser's, until the student decides.</summary>
    public ImmutableArray<KeyValuePair<string, ItemAnswer>> Conflicts { get; private set; } = [];

    public bool HasSaveFailed => Work is not null && (Work.HasSaveFailed || _isSelectionUnsaved);

    public static bool CanOpen(byte[] file) =>
        AssignmentReader.IsAssignment(file) || SubmissionReader.IsSubmission(file);

    /// <summary>Reopens the assignment and the student ID that this browser used last. Runs once per tab.</summary>
    public Task RestoreAsync() => _restoring ??= LoadSelectionAsync();

    /// <summary>Adds the answers that other tabs have saved.</summary>
    public async Task ReloadAnswersAsync()
    {
        if (Work is { } work)
        {
            await work.LoadAsync();
            Changed?.Invoke();
        }
    }

    /// <summary>Returns the file to hand in, which records the version and the open assignment.</summary>
    public string WriteSubmission(StudentWork work) => SubmissionWriter.Write(
        work.Submission with { Origin = new(BuildInfo.Current.Version, AssignmentHasher.Hash(Assignment!)) });

    public async Task OpenLinkAsync(string address)
    {
        await RestoreAsync();
        if (AssignmentLink.Read(address) is { } text)
        {
            await OpenAssignmentAsync(text);
        }
        else
        {
            Notice = HomeworkNotice.Error(HomeworkPageText.DamagedLink);
        }

        Changed?.Invoke();
    }

    /// <summary>Opens an assignment, or continues the work in a submission.</summary>
    public async Task OpenFileAsync(string text)
    {
        await RestoreAsync();
        var bytes = Encoding.UTF8.GetBytes(text);
        var isSubmission = SubmissionReader.IsSubmission(bytes);
        await (isSubmission ? ImportAsync(bytes) : OpenAssignmentAsync(TextDecoding.WithLineFeeds(text)));
        Changed?.Invoke();
    }

    /// <summary>Continues another device's work. This browser keeps its own edition of the same assignment.</summary>
    /// <returns>False if the homework page has an error or a conflict to show.</returns>
    public async Task<bool> TryContinueAsync(string assignment, string? submission)
    {
        await RestoreAsync();
        Notice = null;
        if (Assignment is null || AssignmentReader.Read(assignment, sources).Assignment?.Id != Assignment.Id)
        {
            await OpenAssignmentAsync(assignment);
        }

        if (Notice is null && submission is not null)
        {
            await ImportAsync(Encoding.UTF8.GetBytes(submission));
            await (Work?.Saving ?? Task.CompletedTask);
        }

        Changed?.Invoke();
        return Notice is not { IsError: true } && Conflicts.IsEmpty && !HasSaveFailed;
    }

    /// <summary>Switches to the variant and the answers of a student ID, which must be valid.</summary>
    public async Task SelectStudentAsync(string student)
    {
        (Notice, Conflicts) = (null, []);
        await LoadWorkAsync(student.Trim());
        await SaveSelectionAsync();
        Changed?.Invoke();
    }

    public void ResolveConflicts(bool usesFile)
    {
        foreach (var (itemId, answer) in usesFile ? Conflicts : [])
        {
            Work!.Import(itemId, answer);
        }

        Conflicts = [];
    }

    private static HomeworkNotice Describe(string title, ImmutableArray<ScenarioProblem> problems) =>
        HomeworkNotice.Error(title) with { Details = [.. problems.Select(problem => problem.ToString())] };

    private async Task LoadSelectionAsync()
    {
        if (await storage.ReadAsync(AssignmentName) is not { } text)
        {
            return;
        }

        (Assignment, AssignmentText) = (AssignmentReader.Read(text, sources).Assignment, text);
        if (Assignment is null)
        {
            Notice = HomeworkNotice.Error(HomeworkPageText.StoredAssignmentUnreadable);
        }
        else if (await storage.ReadAsync(StudentName) is { } student && StudentIds.FindProblem(student) is null)
        {
            await LoadWorkAsync(student);
        }
    }

    private async Task SaveSelectionAsync() => _isSelectionUnsaved =
        !await storage.TryWriteAsync(AssignmentName, AssignmentText)
        || !await storage.TryWriteAsync(StudentName, Work?.Submission.Student ?? "");

    private async Task LoadWorkAsync(string student)
    {
        var key = (Assignment!.Id, StudentIds.Normalize(student));
        if (!_works.TryGetValue(key, out var work))
        {
            _works[key] = work = new StudentWork(storage, Assignment.Id, student, () => Changed?.Invoke());
        }

        if (!await work.LoadAsync())
        {
            Notice = HomeworkNotice.Error(HomeworkPageText.StoredWorkUnreadable);
        }

        Work = work;
    }

    private async Task OpenAssignmentAsync(string text)
    {
        if (Assignment is not null && text == AssignmentText)
        {
            Notice = null;
            return;
        }

        var (assignment, problems) = AssignmentReader.Read(text, sources);
        if (assignment is null)
        {
            Notice = Describe(HomeworkPageText.InvalidAssignment, problems);
            return;
        }

        // Another assignment asks for the ID again, because students may share a computer.
        Work = assignment.Id == Assignment?.Id ? Work : null;
        (Assignment, AssignmentText, Notice, Conflicts) = (assignment, text, null, []);
        await SaveSelectionAsync();
    }

    private async Task ImportAsync(byte[] bytes)
    {
        var (submission, problems) = SubmissionReader.Read(bytes);
        if (submission is null || submission.AssignmentId != Assignment?.Id)
        {
            Notice = submission is null ? Describe(HomeworkPageText.InvalidSubmission, problems)
                : HomeworkNotice.Error(TextTemplate.Format(HomeworkPageText.OtherAssignment, submission.AssignmentId));
            return;
        }

        await SelectStudentAsync(submission.Student);
        var skipped = new List<string>();
        foreach (var (itemId, answer) in submission.Answers)
        {
            if (answer is ItemAnswer.Unreadable unreadable)
            {
                skipped.Add($"{itemId}: {unreadable.Reason}");
            }
            else if (Work!.WouldReplace(itemId, answer))
            {
                Conflicts = Conflicts.Add(KeyValuePair.Create(itemId, answer));
            }
            else
            {
                Work.Import(itemId, answer);
            }
        }

        var hasChanged = submission.Origin.HasAssignmentChanged(Assignment!);
        var imported = TextTemplate.Format(
            hasChanged ? HomeworkPageText.ImportedAfterChange : HomeworkPageText.Imported, submission.Student);
        Notice = skipped.Count > 0
            ? HomeworkNotice.Error(HomeworkPageText.AnswersSkipped) with { Details = [.. skipped] }
            : Conflicts.IsEmpty ? new(imported, IsError: false)
            : null;
    }
}

using DynamoKv.Engine.Assignments;

namespace DynamoKv.Web.UI.Course.Homework;

/// <summary>
/// One student's answers to one assignment. A save applies this tab's changes to the stored answers, so two tabs do
/// not overwrite each other's work. Must be used on the renderer's synchronization context.
/// </summary>
/// <param name="onSaved">Called after each attempt to save.</param>
internal sealed class StudentWork(HomeworkStorage storage, string assignmentId, string student, Action onSaved)
{
    private readonly List<Func<Submission, Submission>> _unsaved = [];

    public Submission Submission { get; private set; } = new(assignmentId, student);

    /// <summary>True if the last attempt to save failed. The answers then exist only in memory.</summary>
    public bool HasSaveFailed { get; private set; }

    /// <summary>Completes when the answers recorded so far have been saved, or saving has failed.</summary>
    public Task Saving { get; private set; } = Task.CompletedTask;

    /// <summary>A name for the submission file that is valid on every operating system.</summary>
    public string FileName =>
        $"{assignmentId}-{string.Concat(student.Select(c => char.IsLetterOrDigit(c) ? c : '-'))}.yaml";

    /// <summary>The current attempt at each challenge. Unlike the best solution, it is not submitted.</summary>
    public StudentWork Attempts => field ??= new(storage, assignmentId, student, onSaved) { Prefix = "attempts" };

    public string StorageName => $"{Prefix}:{assignmentId}:{StudentIds.Normalize(student)}";

    private string Prefix { get; init; } = "answers";

    public ItemAnswer? Find(string itemId) => Submission.Answers.GetValueOrDefault(itemId);

    /// <summary>Returns text that is equal for equal answers, which records with arrays are not.</summary>
    public string Identify(string itemId, ItemAnswer answer) =>
        SubmissionWriter.Write(new Submission(assignmentId, student).With(itemId, answer));

    /// <summary>Returns true if the item already has an answer that differs from the given one.</summary>
    public bool WouldReplace(string itemId, ItemAnswer answer) =>
        Find(itemId) is { } own && Identify(itemId, own) != Identify(itemId, answer);

    public void Record(string itemId, ItemAnswer answer) => Update(itemId, _ => answer);

    /// <summary>Takes an answer from a submission file, and continues from it.</summary>
    public void Import(string itemId, ItemAnswer answer)
    {
        Record(itemId, answer);
        if (answer is ItemAnswer.ToChallenge)
        {
            Attempts.Record(itemId, answer);
        }
    }

    /// <summary>Changes part of an item's answer, and keeps the parts that another tab has saved.</summary>
    /// <param name="change">Receives the current answer, if any. Must be idempotent: every load repeats it.</param>
    public void Update(string itemId, Func<ItemAnswer?, ItemAnswer> change)
    {
        _unsaved.Add(submission => submission.With(itemId, change(submission.Answers.GetValueOrDefault(itemId))));
        Submission = _unsaved[^1](Submission);
        Saving = SaveAfterAsync(Saving);
    }

    /// <summary>Adds the stored answers. Returns false if stored answers exist but cannot be read.</summary>
    public async Task<bool> LoadAsync()
    {
        if (await storage.ReadAsync(StorageName) is not { } text)
        {
            return true;
        }

        if (SubmissionReader.Read(text).Submission is not { } stored)
        {
            return false;
        }

        var readable = stored.Answers.Where(answer => answer.Value is not ItemAnswer.Unreadable).ToArray();
        var loaded = Submission with { Answers = Submission.Answers.SetItems(readable) };
        Submission = _unsaved.Aggregate(loaded, (submission, change) => change(submission));
        return readable.Length == stored.Answers.Count;
    }

    private async Task SaveAfterAsync(Task earlier)
    {
        await earlier;
        if (_unsaved.Count == 0)
        {
            return;
        }

        await LoadAsync();
        var written = _unsaved.Count;
        HasSaveFailed = !await storage.TryWriteAsync(StorageName, SubmissionWriter.Write(Submission));
        if (!HasSaveFailed)
        {
            _unsaved.RemoveRange(0, written);
        }

        onSaved();
    }
}

// The state of a class: its students, the teacher's position, and the predictions and results.
namespace DynamoKv.Web.UI.Classrooms.Model;

/// <summary>The result of a class state transition: the new state, or the unchanged state and an error.</summary>
public readonly record struct ClassTransition(ClassState State, ClassroomError Error)
{
    /// <summary>True if a student sees a confirmation, so the change must be refused if it cannot be saved.</summary>
    public bool MustBeSaved { get; init; }
}

/// <summary>An immutable classroom state. Transitions are deterministic and return a new state.</summary>
public sealed partial record ClassState(ClassroomCode Code, ClassLimits Limits)
{
    /// <summary>The title of the current subject, or empty if none has been selected.</summary>
    public string SubjectTitle { get; init; } = string.Empty;

    public string SubjectId { get; init; } = string.Empty;

    /// <summary>The teacher's position in the presented run, or null if nothing is presented yet.</summary>
    public TeacherCursor? Cursor { get; init; }

    /// <summary>The position to which the teacher returns after a demo. Not stored.</summary>
    public TeacherCursor? CursorBeforeDemo { get; init; }

    /// <summary>The figure or experiment that replaces the run, or null. Only a slide's figure is stored.</summary>
    public ClassExhibit? Exhibit { get; init; }

    /// <summary>The students, in the order in which they joined.</summary>
    public ImmutableList<ClassMember> Members { get; init; } = [];

    public bool IsExplorationAllowed { get; init; }

    public int RecallCount { get; init; }

    public ImmutableList<ClassPrediction> Predictions { get; init; } = [];

    /// <summary>The run of the lesson's latest prediction or first step, or null for another subject.</summary>
    public PredictionRun? PredictionRun { get; init; }

    public ImmutableList<ClassStep> Steps { get; init; } = [];

    /// <summary>The number of lesson steps that are not tracked because the step limit was reached.</summary>
    public int OmittedStepCount { get; init; }

    public bool HasEnded { get; init; }

    public int EarlierPredictionCount { get; init; }

    public IEnumerable<ClassPrediction> SubjectPredictions => Predictions.Skip(EarlierPredictionCount);

    /// <summary>The earlier prediction to which a lecture has returned, or null. Not stored.</summary>
    public int? RevisitedNumber { get; init; }

    /// <summary>The revisited prediction, or else the latest one for the current subject, or null.</summary>
    public ClassPrediction? CurrentPrediction => RevisitedNumber is { } number ? Predictions[number - 1]
        : Predictions.Count == EarlierPredictionCount ? null
        : Predictions[^1];

    /// <summary>True if the teacher has presented something else since the prediction ended. Not stored.</summary>
    public bool HasMovedOn { get; private init; }

    public ClassMember? FindMember(string? id) => Members.Find(member => member.Id == id);

    /// <summary>Adds a student under a unique nickname. Has no effect if the ID has already joined.</summary>
    public ClassTransition Join(string id, string? nickname, string? studentId = null, DateTimeOffset? now = null)
    {
        var (name, error) = NicknameRules.Parse(nickname);
        var member = new ClassMember(id, NicknameRules.MakeUnique(name, [.. Members.Select(other => other.Nickname)]))
        {
            StudentId = studentId?.Trim() ?? "",
            JoinedAt = now,
        };
        return HasEnded ? Reject(ClassroomError.ClassEnded)
            : FindMember(id) is not null ? Accept(this)
            : error != ClassroomError.None ? Reject(error)
            : !ClassMember.IsValidStudentId(member.StudentId) ? Reject(ClassroomError.InvalidStudentId)
            : Members.Count >= Limits.MaxMembers ? Reject(ClassroomError.Full)
            : AcceptIfSaved(this with { Members = Members.Add(member) });
    }

    public ClassTransition SetCursor(TeacherCursor cursor) =>
        HasEnded ? Reject(ClassroomError.ClassEnded)
        : Accept(Cursor == cursor ? this : this with { Cursor = cursor, HasMovedOn = HasMovedOn || MovesOn(cursor) });

    /// <param name="exhibit">Null returns to the slide's figure, if it has one, or else to the run.</param>
    public ClassTransition SetExhibit(ClassExhibit? exhibit)
    {
        exhibit ??= Slide?.Figure;
        var movesOn = exhibit != Exhibit && CurrentPrediction is { State: not PredictionState.Open };
        return HasEnded
            ? Reject(ClassroomError.ClassEnded)
            : Accept(this with { Exhibit = exhibit, HasMovedOn = HasMovedOn || movesOn });
    }

    /// <summary>
    /// Starts or restarts a subject. Keeps earlier results, adds the subject's steps to the progress grid and closes
    /// any open prediction.
    /// </summary>
    public ClassTransition StartSubject(string id, string subject, IEnumerable<ClassStep> steps)
    {
        ImmutableArray<ClassStep> newSteps = [.. steps.Where(step => Steps.All(known => known.Id != step.Id)).DistinctBy(step => step.Id)];
        var addedCount = Math.Min(newSteps.Length, ClassLimits.MaxSteps - Steps.Count);
        var state = ClosePrediction().State;
        return HasEnded ? Reject(ClassroomError.ClassEnded) : Accept(state with
        {
            EarlierPredictionCount = Predictions.Count,
            RevisitedNumber = null,
            PredictionRun = null,
            Exhibit = null,
            SubjectId = id,
            SubjectTitle = subject,
            Steps = Steps.AddRange(newSteps.Take(addedCount)),
            OmittedStepCount = newSteps.Length - addedCount,
        });
    }

    /// <summary>Lets students explore on their own, or recalls them all, even from other pages.</summary>
    public ClassTransition SetExplorationAllowed(bool isAllowed) =>
        HasEnded ? Reject(ClassroomError.ClassEnded)
        : !isAllowed ? Accept(this with { IsExplorationAllowed = false, RecallCount = RecallCount + 1 })
        : Accept(IsExplorationAllowed ? this : this with { IsExplorationAllowed = true });

    /// <summary>Adds a student's new work to the result of a step. Untracked steps are ignored.</summary>
    public ClassTransition RecordStepResult(string member, string step, StepResult result)
    {
        var index = Members.FindIndex(one => one.Id == member);
        if (HasEnded || index < 0)
        {
            return Reject(HasEnded ? ClassroomError.ClassEnded : ClassroomError.NotAMember);
        }

        var results = Members[index].StepResults;
        var before = results.GetValueOrDefault(step);
        var after = before.Add(result);
        return Accept(after == before || Steps.All(known => known.Id != step) ? this : this with
        {
            Members = Members.SetItem(index, Members[index] with { StepResults = results.SetItem(step, after) }),
        });
    }

    /// <summary>
    /// Records work that a student did before the class tracked a step. Has no effect once the step has a result.
    /// </summary>
    public ClassTransition ImportStepResult(string member, string step, StepResult result) =>
        FindMember(member)?.StepResults.ContainsKey(step) == true
            ? Accept(this)
            : RecordStepResult(member, step, result);

    /// <summary>Ends the class and discards all student data.</summary>
    public ClassState End() => new(Code, Limits) { HasEnded = true };

    private ClassTransition Reject(ClassroomError error) => new(this, error);

    private static ClassTransition Accept(ClassState after) => new(after, ClassroomError.None);

    private static ClassTransition AcceptIfSaved(ClassState after) => Accept(after) with { MustBeSaved = true };
}

// The classroom state transitions that open, answer, close and reveal predictions.
namespace DynamoKv.Web.UI.Classrooms.Model;

public sealed partial record ClassState
{
    /// <summary>Opens a prediction. Fails if the previous prediction is still open.</summary>
    public ClassTransition OpenPrediction(PredictionDefinition definition) =>
        HasEnded ? Reject(ClassroomError.ClassEnded)
        : definition.ValidationError != ClassroomError.None ? Reject(definition.ValidationError)
        : CurrentPrediction is { State: PredictionState.Open } ? Reject(ClassroomError.PredictionAlreadyOpen)
        : Predictions.Count >= ClassLimits.MaxPredictions ? Reject(ClassroomError.TooManyPredictions)
        : Accept(
            this with
            {
                HasMovedOn = false,
                RevisitedNumber = null,
                Predictions =
                Predictions.Add(
                    new ClassPrediction(
                        Predictions.Count + 1, definition, PredictionState.Open,
                        ImmutableSortedDictionary.Create<string, int>(StringComparer.Ordinal)))
            });

    /// <summary>Returns the latest prediction with the same step, question and options, or null.</summary>
    public ClassPrediction? FindPrediction(PredictionDefinition definition) => Predictions.FindLast(asked =>
        asked.Definition.StepId == definition.StepId && asked.Definition.Question == definition.Question
        && asked.Definition.Options.SequenceEqual(definition.Options));

    /// <summary>
    /// Opens a prediction, or returns to it with its votes if the class has been asked before. Voting continues only
    /// if the class has seen neither the outcome nor the answer.
    /// </summary>
    public ClassTransition AskOnce(PredictionDefinition definition)
    {
        if (FindPrediction(definition) is not { } asked)
        {
            return ClosePrediction().State.OpenPrediction(definition);
        }

        var state = ReturnToPrediction(asked.Number).State;
        var canContinue = asked is { State: PredictionState.Closed, IsDemonstrated: false };
        return Accept(canContinue ? state.WithPrediction(asked with { State = PredictionState.Open }) : state);
    }

    /// <summary>Makes an earlier prediction the current one, and closes any other open prediction.</summary>
    public ClassTransition ReturnToPrediction(int number) => HasEnded
        ? Reject(ClassroomError.ClassEnded)
        : Accept(CurrentPrediction?.Number == number ? this : ClosePrediction().State with { RevisitedNumber = number });

    /// <summary>Records or replaces a student's answer to the open prediction.</summary>
    public ClassTransition RecordAnswer(string member, int option, DateTimeOffset? now = null) =>
        HasEnded ? Reject(ClassroomError.ClassEnded)
        : FindMember(member) is null ? Reject(ClassroomError.NotAMember)
        : CurrentPrediction is not { State: PredictionState.Open } prediction ? Reject(ClassroomError.NoOpenPrediction)
        : option < 0 || option >= prediction.Definition.Options.Length ? Reject(ClassroomError.NoSuchOption)
        : prediction.GetAnswer(member) == option ? Accept(this)
        : AcceptIfSaved(WithPrediction(prediction with
        {
            Answers = prediction.Answers.SetItem(member, option),
            AnswerTimes = prediction.AnswerTimes.SetItem(member, now),
        }));

    /// <summary>Records an answer, unless a slow connection has delayed it until a later question.</summary>
    public ClassTransition RecordAnswerTo(int question, string member, int option, DateTimeOffset now) =>
        CurrentPrediction?.Number == question
            ? RecordAnswer(member, option, now)
            : Reject(ClassroomError.AnswerTooLate);

    public ClassTransition ClosePrediction() =>
        HasEnded ? Reject(ClassroomError.ClassEnded)
        : CurrentPrediction is not { State: PredictionState.Open } prediction ? Reject(ClassroomError.NoOpenPrediction)
        : Accept(WithPrediction(prediction with { State = PredictionState.Closed }));

    public ClassTransition SetPredictionRun(PredictionRun run) =>
        HasEnded ? Reject(ClassroomError.ClassEnded) : Accept(this with { PredictionRun = run });

    public ClassTransition MarkPredictionDemonstrated() =>
        HasEnded ? Reject(ClassroomError.ClassEnded)
        : CurrentPrediction is not { State: not PredictionState.Open } prediction ? Reject(ClassroomError.PredictionNotClosed)
        : Accept(WithPrediction(prediction with { IsDemonstrated = true }));

    public ClassTransition RevealPrediction() =>
        HasEnded ? Reject(ClassroomError.ClassEnded)
        : CurrentPrediction is not { State: not PredictionState.Open } prediction ? Reject(ClassroomError.PredictionNotClosed)
        : Accept(WithPrediction(prediction with { State = PredictionState.Revealed }));

    /// <summary>Closes and reveals the given predictions. The class stays at its current question.</summary>
    public ClassTransition RevealPredictions(IReadOnlyCollection<int> numbers)
    {
        if (HasEnded)
        {
            return Reject(ClassroomError.ClassEnded);
        }

        var revealed = this with
        {
            Predictions = Predictions.ConvertAll(vote =>
                numbers.Contains(vote.Number) ? vote with { State = PredictionState.Revealed } : vote),
        };
        return Accept(revealed.CurrentPrediction is { } current && current.State != CurrentPrediction?.State
            ? revealed.WithPrediction(current).AlignSlideWithVote()
            : revealed);
    }

    private ClassState WithPrediction(ClassPrediction changed) =>
        this with { Predictions = Predictions.SetItem(changed.Number - 1, changed), HasMovedOn = false };

    private bool MovesOn(TeacherCursor next)
    {
        if (Cursor is null || CurrentPrediction is not { State: PredictionState.Revealed, AwaitsOutcome: false })
        {
            return false;
        }

        var showsOutcome = next.RunName == PredictionRun?.RunName && next.EventNumber == PredictionRun.OutcomeEvent;
        var hasActed = next.RunName != Cursor.RunName || next.Views != Cursor.Views
            || next.LastOwnOperation != Cursor.LastOwnOperation
            || (!Cursor.IsPlaying && (next.IsPlaying || next.EventNumber != Cursor.EventNumber));
        return hasActed && !showsOutcome;
    }
}

using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Questions;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Web.UI.Classrooms.Model;
using DynamoKv.Web.UI.Shared.Interop;

namespace DynamoKv.Web.UI.Classrooms;

/// <summary>
/// Reports a student's work in a lesson to the student's class, if the class tracks that lesson. Each attempt is
/// reported separately and the class does the counting, so resetting the browser's progress cannot lower a count.
/// </summary>
public sealed class ClassProgressReporter(ClassroomRegistry classrooms, ClassMemberships memberships, TimeProvider time)
{
    /// <summary>The changes since the last render that were made while this tab did not know of a class.</summary>
    private readonly List<Func<ClassState, string, ClassTransition>> _pending = [];

    /// <summary>Records the attempt, if any, between two states of a lesson, before its result is shown.</summary>
    /// <param name="asked">The generated question of the current step, if it has one.</param>
    public void Record(Lesson lesson, LessonProgress before, LessonProgress after, AskedQuestion? asked)
    {
        if (classrooms.Count == 0)
        {
            return;
        }

        QueueEarlierWork(lesson, before);
        var step = before.StepOf(lesson);
        var (old, mark) = (before.MarkOf(step), after.MarkOf(step));
        var newWork = mark with
        {
            Tries = Math.Max(0, mark.Tries - old.Tries),
            IsPassed = mark.IsPassed && !old.IsPassed,
            IsShown = mark.IsShown && !old.IsShown,
            FirstChoice = mark.Choice,
        };
        if (ToResult(step, newWork, asked) is { } result)
        {
            var now = result.Attempts > 0 ? time.GetUtcNow() : (DateTimeOffset?)null;
            var id = ClassSubjectCatalog.ToClassStep(lesson, step).Id;
            var timed = result with { FirstAt = now, LastAt = now };
            _pending.Add((state, member) => state.RecordStepResult(member, id, timed));
        }

        Flush();
    }

    /// <summary>
    /// Reports the progress saved in the browser for steps that have no result in the class yet. Call this after each
    /// change has been rendered.
    /// </summary>
    public async ValueTask ReportAsync(Lesson lesson, LessonProgress progress)
    {
        if (classrooms.Count > 0)
        {
            if (memberships.FindJoinedClass(classrooms) is null)
            {
                // The student may have joined in another tab.
                await SafeJsInterop.TryInvokeAsync(memberships.LoadAsync);
            }

            QueueEarlierWork(lesson, progress);
            Flush();
        }

        _pending.Clear();
    }

    private void QueueEarlierWork(Lesson lesson, LessonProgress progress)
    {
        foreach (var step in lesson.Steps)
        {
            if (ToResult(step, progress.MarkOf(step), asked: null) is { } result)
            {
                var id = ClassSubjectCatalog.ToClassStep(lesson, step).Id;
                _pending.Add((state, member) => state.ImportStepResult(member, id, result));
            }
        }
    }

    private void Flush()
    {
        if (memberships.FindJoinedClass(classrooms) is var (classroom, member))
        {
            _pending.ForEach(change => classroom.Apply(state => change(state, member.Id)));
            _pending.Clear();
        }
    }

    /// <summary>Converts a step's mark to a result. Returns null if the mark contains no work.</summary>
    private static StepResult? ToResult(LessonStep step, StepMark mark, AskedQuestion? asked)
    {
        // A prediction allows one attempt and then always shows its outcome, so it has no hints or requested solution.
        var (isPrediction, attempts) = (step is LessonStep.Prediction, mark.Tries + (mark.IsPassed ? 1 : 0));
        var question = step is LessonStep.Prediction bet ? new AskedQuestion(bet.Question, bet.Options, null)
            : step is LessonStep.Quiz ? asked
            : null;
        return !step.HasTask || (attempts <= 0 && !mark.IsShown) ? null : new StepResult(attempts, mark.IsPassed)
        {
            Question = question?.Text,
            FirstAnswer = GetAnswer(mark.FirstChoice),
            LastAnswer = GetAnswer(mark.Choice),
            Hints = isPrediction ? 0 : mark.Tries,
            IsSolutionShown = mark.IsShown && !isPrediction,
        };

        string? GetAnswer(int? option) =>
            option is { } index ? question?.Options.ElementAtOrDefault(index)?.Text : null;
    }
}

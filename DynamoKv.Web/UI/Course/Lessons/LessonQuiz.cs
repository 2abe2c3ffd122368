using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Questions;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Web.UI.Player.Runs;
using DynamoKv.Web.UI.Views;

namespace DynamoKv.Web.UI.Course.Lessons;

/// <summary>Generates questions about the displayed run, for quiz steps and for practice in the sandbox.</summary>
internal sealed class LessonQuiz(DisplayedRun run, LessonState lesson, LessonScroller scroller, PageTaskRunner tasks)
{
    private int _practiceCount;

    public AskedQuestion? Question { get; private set; }

    /// <summary>The student's answer to the practice question, which is not part of the saved progress.</summary>
    public StepMark PracticeResult { get; private set; } = new();

    public void Clear() => Question = null;

    /// <summary>Generates the step's question from the displayed run, falling back to a reference run.</summary>
    public void GenerateStepQuestion()
    {
        Clear();
        if (lesson.Step is LessonStep.Quiz quiz)
        {
            var question = quiz.Ask.Ask(lesson.GetCurrentMoment());
            if (question is null)
            {
                using var player = LessonPlayer.At(lesson.Lesson, lesson.Progress.Step);
                question = quiz.Ask.Ask(player.Look(player.Head));
            }

            SetQuestion(question);
        }
    }

    public void GeneratePracticeQuestion()
    {
        PracticeResult = new StepMark();
        SetQuestion(LiveQuestion.Any(lesson.GetCurrentMoment(), _practiceCount++));
        if (Question is null)
        {
            tasks.ShowInfo(LessonText.NoQuizQuestion);
            return;
        }

        scroller.ShowFeedbackAfterRender(); // The question and its options appear below the button.
    }

    public void AnswerPractice(int option)
    {
        var isCorrect = Question?.Options[option].IsRight == true;
        var tries = PracticeResult.Tries + (isCorrect ? 0 : 1);
        PracticeResult = PracticeResult with { Choice = option, IsPassed = isCorrect, Tries = tries };
    }

    /// <summary>Adjusts a view's context so that the view does not give away the answer to an open question.</summary>
    public ViewContext HideAnswer(ViewKind kind, ViewContext context)
    {
        // A practice question can ask for a key's position, even in a lesson that otherwise hides the tokens.
        if (lesson.Step is LessonStep.Sandbox && Question is not null && context.Stage is { ShowsTokens: false } stage)
        {
            context = context with { Stage = stage with { ShowsTokens = true } };
        }

        var isAnswered = lesson.Step is LessonStep.Sandbox ? PracticeResult.Choice is not null : lesson.IsStepComplete;
        return OpenQuestionMask.Apply(isAnswered ? null : Question, kind, context);
    }

    private void SetQuestion(AskedQuestion? question)
    {
        Question = question;
        if (question?.About is { } key)
        {
            run.Selection = run.Selection with { Key = key };
        }
    }
}

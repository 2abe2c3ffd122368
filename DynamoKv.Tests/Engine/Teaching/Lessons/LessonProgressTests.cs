// Tests the state machine that tracks a student's progress through a lesson.
using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Checks;
using DynamoKv.Engine.Lessons.Questions;
using DynamoKv.Engine.Lessons.Steps;

namespace DynamoKv.Tests.Lessons;

public sealed class LessonProgressTests
{
    private static readonly Lesson Lesson = SampleLesson.Lesson;

    [Fact]
    public void Student_cannot_advance_past_an_unfinished_task()
    {
        var watching = LessonProgress.Begin;
        var predicting = watching.Next(Lesson);

        Assert.True(watching.CanGoOn(Lesson));
        Assert.False(predicting.CanGoOn(Lesson));
        Assert.Equal(predicting, predicting.Next(Lesson));
    }

    [Fact]
    public void A_wrong_prediction_does_not_block_progress()
    {
        var prediction = (LessonStep.Prediction)Lesson.Steps[1];
        var lost = LessonProgress.Begin.Next(Lesson).Choose(Lesson, 0);
        var won = LessonProgress.Begin.Next(Lesson).Choose(Lesson, prediction.Right);

        Assert.Equal(new StepMark(Tries: 1, Choice: 0, FirstChoice: 0, IsShown: true, Told: prediction.Options[0].Says), lost.MarkOf(prediction));
        Assert.Equal(
            new StepMark(
                Choice: prediction.Right, FirstChoice: prediction.Right, IsPassed: true,
                Told: prediction.Options[prediction.Right].Says),
            won.MarkOf(prediction));
        Assert.All(new[] { lost, won }, placed => Assert.True(placed.CanGoOn(Lesson) && placed.CanShow(Lesson)));
        Assert.Equal(lost, lost.Choose(Lesson, prediction.Right));
    }

    [Fact]
    public void A_wrong_quiz_answer_blocks_progress()
    {
        var (progress, question) = AdvanceToQuiz();
        var right = question.Options.ToList().FindIndex(option => option.IsRight);
        var wrong = (right + 1) % question.Options.Length;

        var tried = progress.Choose(Lesson, wrong, question);
        Assert.False(tried.CanGoOn(Lesson));
        Assert.Equal(
            new StepMark(
                Tries: 1, Choice: right, FirstChoice: wrong, IsPassed: true, Told: question.Options[right].Says),
            tried.Choose(Lesson, right, question).MarkOf(FirstQuiz));
    }

    [Fact]
    public void Restarting_a_task_clears_the_feedback_and_keeps_the_attempt_count()
    {
        var task = Lesson.Steps.OfType<LessonStep.Do>().First();
        var at = Lesson.Steps.IndexOf(task);
        var tried = new LessonProgress(at, at, LessonProgress.Begin.Marks.SetItem(task.Id, new StepMark(Tries: 2, Told: "No.")));

        Assert.Equal(new StepMark(Tries: 2), tried.Afresh(Lesson).MarkOf(task));
        Assert.Equal(LessonProgress.Begin, LessonProgress.Begin.Afresh(Lesson));
    }

    [Fact]
    public void Answer_can_be_revealed_after_three_wrong_attempts()
    {
        var (progress, question) = AdvanceToQuiz();
        var wrong = question.Options.ToList().FindIndex(option => !option.IsRight);
        for (var tries = 0; tries < LessonProgress.TriesBeforeShow; tries++)
        {
            Assert.False(progress.CanShow(Lesson));
            Assert.Equal(progress, progress.Show(Lesson));
            progress = progress.Choose(Lesson, wrong, question);
        }

        var shown = progress.Show(Lesson);
        Assert.True(shown.CanGoOn(Lesson));
        Assert.True(shown.MarkOf(FirstQuiz) is { IsShown: true, IsPassed: false });
    }

    [Fact]
    public void Automatic_checks_do_not_count_as_attempts()
    {
        using var player = LessonPlayer.At(Lesson, 2);
        var progress = LessonProgress.Begin.Next(Lesson).Choose(Lesson, 2).Next(Lesson);
        var (since, task) = (player.Head, (LessonStep.Do)Lesson.Steps[2]);

        Assert.Equal(progress, progress.Notice(Lesson, player.Look(since)));
        Assert.Equal(new StepMark(Tries: 1, Told: task.Otherwise), progress.Try(Lesson, player.Look(since)).MarkOf(task));
        player.Play(task.Mistakes[0].Path);
        Assert.Equal(task.Mistakes[0].Says, progress.Try(Lesson, player.Look(since)).MarkOf(task).Told);
        player.Play(task);
        Assert.True(progress.Notice(Lesson, player.Look(since)).MarkOf(task).IsPassed);
    }

    [Theory]
    [InlineData(0, 1)]
    [InlineData(1, 0)]
    public void Feedback_explains_the_most_recent_mistake(int first, int last)
    {
        var task = Lesson.Steps.OfType<LessonStep.Do>().First();
        using var player = LessonPlayer.At(Lesson, Lesson.Steps.IndexOf(task));
        var since = player.Head;
        player.Play(task.Mistakes[first].Path);
        Assert.Equal(task.Mistakes[first].Says, task.Explain(player.Look(since)));
        player.Play(task.Mistakes[last].Path);

        Assert.Equal(task.Mistakes[last].Says, task.Explain(player.Look(since)));
    }

    [Fact]
    public void A_check_that_replays_the_run_executes_only_on_request()
    {
        // The run has fewer reads than this, so the check fails.
        PredictedStalenessCheck predicted = new(AtLeast: 10_000);
        LessonCheck[] replayingChecks =
        [
            predicted, new AllCheck([LessonCheck.Never, predicted]), new AnyCheck([predicted]), new InOrderCheck([predicted]),
            new NotCheck(predicted), new SameSeedCheck([], LessonCheck.Never),
        ];
        Assert.All(replayingChecks, check => Assert.True(check.RunsAgain));
        Assert.False(LessonCheck.Never.RunsAgain);

        using var player = LessonPlayer.At(Lesson, 2);
        var task = (LessonStep.Do)Lesson.Steps[2] with { Check = predicted, Mistakes = [] };
        var lesson = Lesson with { Steps = Lesson.Steps.SetItem(2, task) };
        var progress = LessonProgress.Begin.Next(lesson).Choose(lesson, 2).Next(lesson);
        var simulated = 0;
        var moment = player.Look(player.Head);
        var counted = moment with { Repeat = () => { simulated++; return moment.Repeat(); } };
        for (var tick = 0; tick < 50; tick++)
        {
            progress = progress.Notice(lesson, counted);
        }

        Assert.Equal(0, simulated);
        Assert.Equal(1, progress.Try(lesson, counted).MarkOf(task).Tries);
        Assert.Equal(1, simulated);
    }

    [Fact]
    public void Student_can_revisit_earlier_steps_but_cannot_skip_ahead()
    {
        var progress = LessonProgress.Begin.Next(Lesson);

        Assert.Equal(0, progress.GoTo(0).Step);
        Assert.Equal(1, progress.GoTo(0).GoTo(1).Step);
        Assert.Equal(1, progress.GoTo(2).Step);
    }

    [Fact]
    public void Lesson_is_complete_once_all_steps_and_tasks_are_finished()
    {
        using var player = new LessonPlayer(Lesson);
        var progress = LessonProgress.Begin;
        for (var index = 0; index < Lesson.Steps.Length; index++)
        {
            Assert.False(progress.IsDone(Lesson) && index < Lesson.Steps.Length - 1);
            var since = player.Head;
            player.Play(Lesson.Steps[index]);
            var question = (Lesson.Steps[index] as LessonStep.Quiz)?.Ask.Ask(player.Look(since));
            progress = Lesson.Steps[index] switch
            {
                LessonStep.Prediction prediction => progress.Choose(Lesson, prediction.Right),
                LessonStep.Quiz => progress.Choose(Lesson, question!.Options.ToList().FindIndex(option => option.IsRight), question),
                _ => progress.Notice(Lesson, player.Look(since)),
            };
            progress = progress.Next(Lesson);
        }

        Assert.True(progress.IsDone(Lesson));
    }

    private static LessonStep.Quiz FirstQuiz => Lesson.Steps.OfType<LessonStep.Quiz>().First();

    private static (LessonProgress Progress, AskedQuestion Asked) AdvanceToQuiz()
    {
        var at = Lesson.Steps.IndexOf(FirstQuiz);
        using var player = LessonPlayer.At(Lesson, at);
        return (LessonProgress.Begin with { Step = at, Reached = at }, FirstQuiz.Ask.Ask(player.Look(player.Head))!);
    }
}

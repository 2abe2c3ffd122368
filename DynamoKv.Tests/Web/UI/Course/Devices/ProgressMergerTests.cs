using DynamoKv.Engine.Assignments;
using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Questions;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Tests.Assignments;
using DynamoKv.Tests.Challenges;
using DynamoKv.Web.UI.Course.Challenges;
using DynamoKv.Web.UI.Course.Lessons;

namespace DynamoKv.Tests.UI.Course.Devices;

/// <summary>Tests the merge of two devices' progress, from one browser's storage through a link to another's.</summary>
public sealed class ProgressMergerTests(ITestOutputHelper output)
{
    private const string Challenge = "stale-read";
    private const int Rounds = 150;

    private static readonly Lesson[] Lessons = [.. StudentDevice.Lessons];
    private static readonly Lesson VariedLesson = Lessons.First(lesson => lesson.Steps.Any(StudentQuestions.Varies));

    [Slow]
    [Fact]
    public async Task A_merge_loses_no_progress_and_changes_no_first_answer()
    {
        foreach (var (lesson, phone, laptop) in CreateRandomDevices())
        {
            var (sent, own) = (phone.Load(lesson), laptop.Load(lesson));
            int?[] scores = [phone.Load(Challenge).Best, laptop.Load(Challenge).Best];

            await laptop.OpenAsync(await phone.CreateLinkAsync());

            var merged = laptop.Load(lesson);
            Assert.Equal(Math.Max(sent.Progress.Reached, own.Progress.Reached), merged.Progress.Reached);
            Assert.Equal(scores.Min(), laptop.Load(Challenge).Best);
            Assert.All(lesson.Steps, step => AssertNothingIsLost(step, sent, own, merged));
        }
    }

    [Slow]
    [Fact]
    public async Task Merging_a_link_twice_changes_nothing()
    {
        foreach (var (_, phone, laptop) in CreateRandomDevices())
        {
            var link = await phone.CreateLinkAsync();
            await laptop.OpenAsync(link);
            var once = laptop.Storage.Entries.ToDictionary();

            await laptop.OpenAsync(link);

            Assert.Equal(once, laptop.Storage.Entries);
        }
    }

    [Slow]
    [Fact]
    public async Task A_finished_course_arrives_whole_with_the_moves_in_every_task_and_challenge()
    {
        var (phone, laptop) = (new StudentDevice(), new StudentDevice());
        foreach (var (index, lesson) in Lessons.Index())
        {
            phone.Save(lesson, Finish(lesson) with { Seed = int.MaxValue - (index * 7_654_321) });
        }

        foreach (var name in ChallengeFiles.Names)
        {
            phone.Save(name, new SavedChallengeState(3, ChallengeFiles.Load(name).Solution!.ToText()));
        }

        var link = await phone.CreateLinkAsync();
        await laptop.OpenAsync(link);

        output.WriteLine($"The link has {link.Length} characters.");
        Assert.Equal(phone.Storage.Entries, laptop.Storage.Entries);
    }

    [Fact]
    public async Task A_link_from_before_a_revision_resumes_at_the_same_step()
    {
        var (phone, laptop, lesson) = (new StudentDevice(), new StudentDevice(), Lessons[0]);
        var earlier = new SavedLessonState(LessonProgress.Begin with { Step = 1, Reached = 1 }, null, 0)
        {
            StepIds = [lesson.Steps[0].Id, lesson.Steps[3].Id, "removed"],
        };
        var lessons = new Dictionary<string, SavedLessonState> { [lesson.Id] = earlier, ["retired"] = earlier };
        var progress = await phone.Store.ReadAsync() with { Lessons = lessons };

        Assert.True(await laptop.TryMergeAsync(progress));

        Assert.Equal(3, laptop.Load(lesson).Progress.Step);
        Assert.Single(laptop.Storage.Entries);
        Assert.Equal(1, laptop.Store.CountUnknown(progress));
    }

    [Fact]
    public async Task A_browser_that_cannot_save_reports_it()
    {
        var (phone, laptop) = (new StudentDevice(), new StudentDevice());
        phone.Save(Challenge, new SavedChallengeState(2, ""));
        laptop.Storage.IsFull = true;

        Assert.False(await laptop.TryMergeAsync(await phone.Store.ReadAsync()));
    }

    private static void AssertNothingIsLost(
        LessonStep step, SavedLessonState sent, SavedLessonState own, SavedLessonState merged)
    {
        var (theirs, ours) = (sent.Progress.MarkOf(step), own.Progress.MarkOf(step));
        var mark = merged.Progress.MarkOf(step);
        Assert.Equal(theirs.IsOver || ours.IsOver, mark.IsOver);
        if (step is LessonStep.Prediction && ours.FirstChoice is not null)
        {
            Assert.Equal(ours, mark);
            return;
        }

        var isSameQuestion = !StudentQuestions.Varies(step) || sent.Seed == merged.Seed;
        Assert.Equal(ours.FirstChoice ?? (isSameQuestion ? theirs.FirstChoice : null), mark.FirstChoice);
        Assert.True(ours.FirstChoice is null || !StudentQuestions.Varies(step) || own.Seed == merged.Seed);
        Assert.Equal(theirs.IsPassed || ours.IsPassed, mark.IsPassed);
        Assert.Equal(Math.Max(theirs.Tries, ours.Tries), mark.Tries);
        Assert.All([true, false], isSolved => Assert.Equal(
            new[] { own, sent }.Max(state => FindMoves(state, step, isSolved)), FindMoves(merged, step, isSolved)));
    }

    private static long? FindMoves(SavedLessonState state, LessonStep step, bool isSolved) =>
        step is LessonStep.Do ? TaskAttempts.Parse(state.Moves).Find(step, isSolved)?.Event : null;

    private static IEnumerable<(Lesson Lesson, StudentDevice Phone, StudentDevice Laptop)> CreateRandomDevices()
    {
        var random = new DeterministicRandom(1);
        for (var round = 0; round < Rounds; round++)
        {
            var lesson = round % 3 == 0 ? VariedLesson : Lessons[random.NextInt32(Lessons.Length)];
            yield return (lesson, CreateRandomDevice(lesson, random), CreateRandomDevice(lesson, random));
        }
    }

    private static StudentDevice CreateRandomDevice(Lesson lesson, DeterministicRandom random)
    {
        var device = new StudentDevice();
        if (random.NextInt32(6) == 0)
        {
            return device;
        }

        var reached = random.NextInt32(lesson.Steps.Length);
        var (marks, attempts) = (LessonProgress.Begin.Marks, TaskAttempts.None);
        foreach (var step in lesson.Steps.Take(reached + 1).Where(step => step.HasTask))
        {
            marks = marks.Add(step.Id, CreateRandomMark(step, step != lesson.Steps[reached], random));
            if (step is LessonStep.Do && random.NextInt32(2) == 0)
            {
                var moves = new LessonStepAnswer.Moves([], default, 1 + random.NextInt32(1_000));
                attempts = attempts with { Unfinished = attempts.Unfinished.With(step.Id, moves) };
                attempts = marks[step.Id].IsPassed ? attempts.Finish(step) : attempts;
            }
        }

        var progress = new LessonProgress(random.NextInt32(reached + 1), reached, marks);
        device.Save(lesson, new(progress, "run-2", 9) { Seed = 1 + random.NextInt32(3), Moves = attempts.Serialize() });
        var best = random.NextInt32(4);
        device.Save(Challenge, new(best == 0 ? null : best, random.NextInt32(2) == 0 ? "" : "- crash: A"));
        return device;
    }

    private static StepMark CreateRandomMark(LessonStep step, bool mustBeOver, DeterministicRandom random)
    {
        var isPassed = random.NextInt32(2) == 0;
        var (first, last) = (random.NextInt32(3), random.NextInt32(3));
        var tries = random.NextInt32(4) + (isPassed ? 0 : 1);
        return step switch
        {
            LessonStep.Prediction => new(isPassed ? 0 : 1, first, first, isPassed, !isPassed, "Feedback"),
            LessonStep.Quiz => new(tries, last, first, isPassed, mustBeOver && !isPassed, "Feedback"),
            _ => new(tries, IsPassed: isPassed, IsShown: mustBeOver && !isPassed),
        };
    }

    private static SavedLessonState Finish(Lesson lesson)
    {
        var (marks, solved) = (LessonProgress.Begin.Marks, ItemAnswer.ToLesson.Empty);
        foreach (var (index, step) in lesson.Steps.Index().Where(step => step.Item.HasTask))
        {
            int? choice = step is LessonStep.Do ? null : (step as LessonStep.Prediction)?.Right ?? 0;
            marks = marks.Add(step.Id, new StepMark(0, choice, choice, IsPassed: true));
            if (step is LessonStep.Do task)
            {
                solved = solved.With(step.Id, SampleAssignment.Play(lesson, index, task.Good));
            }
        }

        var last = lesson.Steps.Length - 1;
        var attempts = TaskAttempts.None with { Solved = solved };
        return new(new LessonProgress(last, last, marks), null, 0) { Moves = attempts.Serialize() };
    }
}

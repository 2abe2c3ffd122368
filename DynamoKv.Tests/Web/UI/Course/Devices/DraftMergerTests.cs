using CsCheck;
using DynamoKv.Engine.Assignments;
using DynamoKv.Engine.Challenges;
using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Web.UI.Course.Challenges;
using DynamoKv.Web.UI.Course.Devices;
using DynamoKv.Web.UI.Course.Lessons;

namespace DynamoKv.Tests.UI.Course.Devices;

/// <summary>Tests which moves a merge keeps. A draft is written as the nodes that it crashes, such as "AB".</summary>
public sealed class DraftMergerTests
{
    private static readonly Gen<string> Drafts = Gen.Char['A', 'B'].Array[0, 3].Select(nodes => new string(nodes));
    private static readonly Lesson TaskLesson = StudentDevice.Lessons.First(lesson => ListTasks(lesson).Length > 1);
    private static readonly LessonStep[] Tasks = ListTasks(TaskLesson);

    [Fact]
    public void A_tie_in_a_challenge_loses_no_move_without_asking_in_either_direction() =>
        Gen.Select(Drafts, Drafts, Gen.Bool).ForAll((first, second, isSolved) =>
        {
            int? best = isSolved ? 3 : null;
            AssertBothDirections(first, second, (merger, own, incoming) =>
            {
                var merged = merger.MergeChallenge("id", null, Save(best, own), Save(best, incoming));
                Assert.Equal(best, merged.Best);
                return merged.Answer;
            }, draft => Save(best, draft).Answer);
        });

    [Fact]
    public void A_task_loses_no_move_without_asking_in_either_direction() =>
        Gen.Select(Drafts, Drafts, Gen.Bool).ForAll((first, second, isSolved) =>
        {
            string? SaveDraft(string draft) => SaveTask(Tasks[0], draft, isSolved);

            AssertBothDirections(
                first, second,
                (merger, own, incoming) => merger.MergeTasks(TaskLesson, SaveDraft(own), SaveDraft(incoming)),
                SaveDraft);
        });

    [Theory]
    [InlineData(2)]
    [InlineData(null)]
    public void The_better_score_wins_without_asking(int? worse)
    {
        var (merger, better, other) = (CreateMergerThatMustNotAsk(), Save(1, "A"), Save(worse, "BA"));

        Assert.Equal(better, merger.MergeChallenge("id", null, better, other));
        Assert.Equal(better, merger.MergeChallenge("id", null, other, better));
    }

    [Theory]
    [InlineData("{ r: two }", "{ r: two, w: one }", false)]
    [InlineData("{ r: two }", "{ r: one, w: one }", true)]
    public void Settings_extend_a_draft_only_if_they_change_none_of_its_choices(string own, string incoming, bool asks)
    {
        var merged = new DraftMerger(_ => false).MergeChallenge("id", null, new(null, own), new(null, incoming));

        Assert.Equal(asks ? own : incoming, merged.Answer);
    }

    [Fact]
    public void Moves_in_different_tasks_are_all_kept()
    {
        var merged = TaskAttempts.Parse(CreateMergerThatMustNotAsk()
            .MergeTasks(TaskLesson, SaveTask(Tasks[0], "A", false), SaveTask(Tasks[1], "BA", false)));

        Assert.Equal(1, merged.Find(Tasks[0], false)?.Actions.Length);
        Assert.Equal(2, merged.Find(Tasks[1], false)?.Actions.Length);
    }

    [Fact]
    public void Moves_that_are_too_many_to_save_together_are_a_conflict()
    {
        // Each device's moves fill more than half of the limit.
        var draft = Enumerable.Range(1, LessonStepAnswer.Moves.MaxActions).Select(count => new string('A', count))
            .First(nodes => SaveTask(Tasks[0], nodes, false)!.Length > TaskAttempts.MaxLength * 0.6);
        var (own, incoming) = (SaveTask(Tasks[0], draft, false), SaveTask(Tasks[1], draft, false));

        Assert.Equal(own, new DraftMerger(_ => false).MergeTasks(TaskLesson, own, incoming));
        Assert.Equal(incoming, new DraftMerger(_ => true).MergeTasks(TaskLesson, own, incoming));
    }

    [Fact]
    public void A_conflict_in_a_challenge_is_described_in_words_from_the_first_move_that_differs()
    {
        var conflict = FindConflict(merger => merger.MergeChallenge("id", null, Save(null, "ABC"), Save(null, "AC")));

        Assert.Equal(("2. Power off B\n3. Power off C", "2. Power off C"), (conflict.Own, conflict.Incoming));
    }

    [Fact]
    public void A_conflict_in_a_task_is_described_in_words_from_the_first_move_that_differs()
    {
        var conflict = FindConflict(merger =>
            merger.MergeTasks(TaskLesson, SaveTask(Tasks[0], "AB", false), SaveTask(Tasks[0], "AC", false)));

        var time = TextTemplate.FormatTime(Instant.After(TimeSpan.FromSeconds(1)));
        Assert.Equal(($"2. Crash B (at {time})", $"2. Crash C (at {time})"), (conflict.Own, conflict.Incoming));
    }

    [Fact]
    public void A_conflict_between_settings_lists_only_those_that_differ()
    {
        var conflict = FindConflict(merger =>
            merger.MergeChallenge("id", null, new(null, "{ r: two, w: one }"), new(null, "{ r: one, w: one }")));

        Assert.Equal(("r: two", "r: one"), (conflict.Own, conflict.Incoming));
    }

    private static DraftConflict FindConflict(Action<DraftMerger> merge)
    {
        var conflicts = new List<DraftConflict>();
        merge(new DraftMerger(conflict =>
        {
            conflicts.Add(conflict);
            return false;
        }));
        return Assert.Single(conflicts);
    }

    private static void AssertBothDirections(
        string first, string second, Func<DraftMerger, string, string, string?> merge, Func<string, string?> save)
    {
        var (shorter, longer) = first.Length < second.Length ? (first, second) : (second, first);
        var isExtension = longer.StartsWith(shorter, StringComparison.Ordinal);
        (string, string)[] directions = [(first, second), (second, first)];
        foreach (var (own, incoming) in directions)
        {
            if (isExtension)
            {
                Assert.Equal(save(longer), merge(CreateMergerThatMustNotAsk(), own, incoming));
            }
            else
            {
                Assert.Equal(save(own), merge(new DraftMerger(_ => false), own, incoming));
                Assert.Equal(save(incoming), merge(new DraftMerger(_ => true), own, incoming));
            }
        }
    }

    private static DraftMerger CreateMergerThatMustNotAsk() =>
        new(conflict => throw new InvalidOperationException($"The merge asked about {conflict}."));

    private static SavedChallengeState Save(int? best, string draft)
    {
        var moves = string.Join(", ", draft.Select(node => $"{{ crash: {{ node: {node} }} }}"));
        return new(best, ChallengeAnswer.Parse($"[{moves}]", out _)!.ToText());
    }

    private static string? SaveTask(LessonStep task, string draft, bool isSolved)
    {
        var actions = draft.Select(node => new CrashAction(new NodeId($"{node}"), CrashLoss.Memory))
            .Select((crash, index) => new ManualAction(Instant.After(TimeSpan.FromSeconds(index)), index, crash));
        var moves = new LessonStepAnswer.Moves(
            [.. actions], Instant.After(TimeSpan.FromSeconds(draft.Length)), draft.Length + 1);
        var attempts = TaskAttempts.None with { Unfinished = ItemAnswer.ToLesson.Empty.With(task.Id, moves) };
        return (isSolved ? attempts.Finish(task) : attempts).Serialize();
    }

    private static LessonStep[] ListTasks(Lesson lesson) => [.. lesson.Steps.Where(step => step is LessonStep.Do)];
}

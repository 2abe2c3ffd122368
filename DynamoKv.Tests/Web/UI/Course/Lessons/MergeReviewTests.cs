using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Acts;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Tests.Lessons;
using DynamoKv.Web.UI.Course.Lessons;

namespace DynamoKv.Tests.UI.Course.Lessons;

/// <summary>Tests the feedback on merges that pass a lesson's check.</summary>
public sealed class MergeReviewTests
{
    [Theory]
    [InlineData("two-calls", "merge", "milk", "tea jam")]
    [InlineData("two-calls", "merge", "Jam and TEA;milk", "")]
    [InlineData("two-calls", "with-context", "bread", "")] // The key has no siblings.
    [InlineData("versions-that-disagree", "settle", "milk, bread, ham", "tea")]
    public void Lists_the_items_that_a_passing_merge_drops(string name, string id, string value, string lost)
    {
        var lesson = LessonFiles.Load(name);
        var task = (LessonStep.Do)lesson.Steps.Single(step => step.Id == id);
        using var player = LessonPlayer.At(lesson, lesson.Steps.IndexOf(task));
        var start = player.Head;
        var before = player.Look(start).Snapshot;

        player.Play(task with { Good = [.. task.Good.Select(act => act is LessonAct.Ask ask ? ask with { Value = value } : act)] });

        var after = player.Look(start);
        Assert.True(task.Check.Look(after).Holds);
        Assert.Equal(lost, string.Join(' ', MergeReview.FindLostItems(task, before, after.Snapshot, after.Options.VersionMode)));
    }
}

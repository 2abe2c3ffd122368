using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Checks;
using DynamoKv.Engine.Lessons.Steps;

namespace DynamoKv.Web.UI.Course.Lessons.Thumbnails;

/// <summary>Infers a lesson's topic from what its steps check, so that teachers' lessons get a thumbnail too.</summary>
internal static class LessonTopicDetector
{
    /// <summary>Returns the first topic that applies. The most specific evidence is tested first.</summary>
    public static LessonTopic Detect(Lesson lesson)
    {
        var tasks = lesson.Steps.OfType<LessonStep.Do>().ToArray();
        var checks = lesson.Steps.OfType<LessonStep.Bet>().Select(prediction => prediction.Holds)
            .Concat(tasks.Select(task => task.Check)).SelectMany(Flatten).ToArray();
        return Checks<LessonCheck.Trees>() || Checks<LessonCheck.Compared>() ? LessonTopic.MerkleTrees
            : Checks<LessonCheck.Waiting>() ? LessonTopic.Latency
            : Checks<LessonCheck.Opinion>() ? LessonTopic.Gossip
            : Checks<LessonCheck.CameTo>() ? LessonTopic.Placement
            : Checks<LessonCheck.Balance>() ? LessonTopic.Load
            : Checks<LessonCheck.AsPredicted>() ? LessonTopic.Staleness
            : Checks<LessonCheck.Reads>() ? LessonTopic.Quorums
            : Checks<LessonCheck.HintKept>() ? LessonTopic.Handoff
            : lesson.Scenario.Cluster.Node.VersionMode == VersionMode.LastWriteWins ? LessonTopic.LastWriteWins
            : Allows(ActKind.Partition) ? LessonTopic.Partition
            : Checks<LessonCheck.Clock>() ? LessonTopic.VectorClocks
            : Allows(ActKind.Members) ? LessonTopic.Placement
            : LessonTopic.Replication;

        bool Checks<T>() => checks.OfType<T>().Any();

        bool Allows(ActKind kind) => tasks.Any(task => task.Allow.Contains(kind));
    }

    private static IEnumerable<LessonCheck> Flatten(LessonCheck check) => check switch
    {
        LessonCheck.All all => all.Of.SelectMany(Flatten),
        LessonCheck.Any any => any.Of.SelectMany(Flatten),
        LessonCheck.InOrder inOrder => inOrder.Of.SelectMany(Flatten),
        LessonCheck.Not negation => Flatten(negation.Of),
        _ => [check],
    };
}

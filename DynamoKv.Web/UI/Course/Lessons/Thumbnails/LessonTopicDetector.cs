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
        var checks = lesson.Steps.OfType<LessonStep.Prediction>().Select(prediction => prediction.Holds)
            .Concat(tasks.Select(task => task.Check)).SelectMany(Flatten).ToArray();
        return Checks<MerkleTreesCheck>() || Checks<ComparisonCheck>() ? LessonTopic.MerkleTrees
            : Checks<WriteBufferCheck>() ? LessonTopic.Latency
            : Checks<PeerStatusCheck>() ? LessonTopic.Gossip
            : Checks<KeyTransferCheck>() ? LessonTopic.Placement
            : Checks<LoadBalanceCheck>() ? LessonTopic.Load
            : Checks<PredictedStalenessCheck>() ? LessonTopic.Staleness
            : Checks<StaleReadsCheck>() ? LessonTopic.Quorums
            : Checks<HintCheck>() ? LessonTopic.Handoff
            : lesson.Scenario.Cluster.Node.VersionMode == VersionMode.LastWriteWins ? LessonTopic.LastWriteWins
            : Allows(ActKind.Partition) ? LessonTopic.Partition
            : Checks<ClockCheck>() ? LessonTopic.VectorClocks
            : Allows(ActKind.Members) ? LessonTopic.Placement
            : LessonTopic.Replication;

        bool Checks<T>() => checks.OfType<T>().Any();

        bool Allows(ActKind kind) => tasks.Any(task => task.Allow.Contains(kind));
    }

    private static IEnumerable<LessonCheck> Flatten(LessonCheck check) => check switch
    {
        AllCheck all => all.Of.SelectMany(Flatten),
        AnyCheck any => any.Of.SelectMany(Flatten),
        InOrderCheck inOrder => inOrder.Of.SelectMany(Flatten),
        NotCheck negation => Flatten(negation.Of),
        _ => [check],
    };
}

namespace DynamoKv.Web.UI.Course.Lessons.Thumbnails;

/// <summary>The main idea of a lesson, which selects the sketch on its thumbnail.</summary>
internal enum LessonTopic
{
    Replication,
    Placement,
    Load,
    VectorClocks,
    LastWriteWins,
    Quorums,
    Staleness,
    Handoff,
    MerkleTrees,
    Gossip,
    Latency,
    Partition,
}

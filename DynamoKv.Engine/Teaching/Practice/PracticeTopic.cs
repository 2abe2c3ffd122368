namespace DynamoKv.Engine.Practice;

/// <summary>A kind of practice question. <see cref="PracticeTopics"/> has the ids for files and addresses.</summary>
internal enum PracticeTopic
{
    CompareClocks,
    MergeClocks,
    PreferenceList,
    ChooseQuorums,
    KeysThatMove,
    GetsAndPuts,
    CompareMerkleTrees,
}

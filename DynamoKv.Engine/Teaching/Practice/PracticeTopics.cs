namespace DynamoKv.Engine.Practice;

/// <summary>The ids and titles of the practice topics. Assignment files and addresses depend on the ids.</summary>
internal static class PracticeTopics
{
    public static IReadOnlyList<PracticeTopic> All { get; } = Enum.GetValues<PracticeTopic>();

    public static string Id(this PracticeTopic topic) => Describe(topic).Id;

    public static string Title(this PracticeTopic topic) => Describe(topic).Title;

    /// <summary>Returns the topic with this id, or null if the id is unknown.</summary>
    public static PracticeTopic? Find(string? id) =>
        All.Where(topic => topic.Id() == id).Cast<PracticeTopic?>().FirstOrDefault();

    private static (string Id, string Title) Describe(PracticeTopic topic) => topic switch
    {
        PracticeTopic.CompareClocks => ("compare-clocks", "Compare vector clocks"),
        PracticeTopic.MergeClocks => ("merge-clocks", "Merge vector clocks"),
        PracticeTopic.PreferenceList => ("preference-list", "Write a preference list"),
        PracticeTopic.ChooseQuorums => ("choose-quorums", "Choose R and W"),
        PracticeTopic.KeysThatMove => ("keys-that-move", "Find the keys that move"),
        PracticeTopic.GetsAndPuts => ("gets-and-puts", "Follow gets and puts"),
        PracticeTopic.CompareMerkleTrees => ("compare-merkle-trees", "Compare Merkle trees"),
        _ => throw new ArgumentOutOfRangeException(nameof(topic), topic, "Unknown practice topic."),
    };
}

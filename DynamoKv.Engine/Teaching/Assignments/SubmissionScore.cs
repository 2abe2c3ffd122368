namespace DynamoKv.Engine.Assignments;

/// <summary>The result for a whole submission.</summary>
/// <param name="Items">One score for each item, in the order of the assignment.</param>
/// <param name="Reason">One line of plain text that explains every unsolved item.</param>
internal sealed record SubmissionScore(ImmutableArray<ItemScore> Items, string Reason)
{
    public decimal Points => Items.Sum(item => item.Points);

    public bool IsSolved => Items.All(item => item.IsSolved);
}

using DynamoKv.Engine.Node.Gossiping;

namespace DynamoKv.Tests.Node.Gossiping;

/// <summary>A plan reads as somebody would say it, whoever is in it.</summary>
public sealed class PlanWordsTests
{
    private static readonly NodeId A = new("a");
    private static readonly NodeId B = new("b");

    [Fact]
    public void One_joins_and_two_leave() => Assert.Equal("a joins. a, b leave.", PlanWords.Summary([A], [A, B], null, 3));

    [Fact]
    public void Two_join_and_numbers_come_with_their_risks() => Assert.Equal(
        "a, b join. N = 3, R = 1 and W = 1 will hold. Reads may miss the newest write, and one lost disk may lose an acknowledged one.",
        PlanWords.Summary([A, B], [], new Quorum(3, 1, 1), 3));

    [Theory]
    [InlineData(3, 2, "reads fail")]
    [InlineData(2, 3, "writes fail")]
    [InlineData(3, 3, "nothing works")]
    public void What_needs_all_members_is_named(int read, int write, string failing) => Assert.Equal(
        [$"With 3 members all of them have to answer: {failing} while one is down."], PlanWords.Risks(new Quorum(3, read, write), members: 3));
}

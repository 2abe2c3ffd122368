using DynamoKv.Engine.Assignments;

namespace DynamoKv.Tests.Assignments;

/// <summary>Tests which edits of an assignment change the hash that submissions record.</summary>
public sealed class AssignmentHasherTests
{
    private const string Text = SampleAssignment.Header + """
        items:
          - { questions: merge-clocks, count: 2, points: 2 }
          - challenge:
              dynamokv_challenge: 1
              id: read
              title: Read
              level: easy
              text: Read the key.
              hints: [Use a get.]
              scenario: { dynamokv: 1, name: read, until: 1h, settle: 0, cluster: { nodes: 3, hints: off } }
              break_it:
                keys: [cart]
                allow: [get]
                max_moves: 5
                goals: [ { text: Read., check: { see: answered, op: get } } ]
                solution: [ { get: { key: cart } } ]
        """;

    // A failure means that every submission of a released version would be reported as changed.
    [Fact]
    public void The_hash_is_the_same_in_every_release() => Assert.Equal("0055d19dd00ced41", Hash(Text));

    [Theory]
    [InlineData("\n", " # A comment\r\n", false)]
    [InlineData("Week 1", "Quorums", false)]
    [InlineData("Read the key.", "Get the key.", false)]
    [InlineData("[Use a get.]", "[]", false)]
    [InlineData("count: 2, points: 2", "points: 2.0, count: 2", false)]
    [InlineData("until: 1h, settle: 0", "settle: 0, until: '1h'", false)]
    [InlineData("solution: [ { get: { key: cart } } ]", "par: 1", false)]
    [InlineData("points: 2", "points: 3", true)]
    [InlineData("count: 2", "count: 3", true)]
    [InlineData("max_moves: 5", "max_moves: 4", true)]
    [InlineData(", hints: off", "", true)]
    [InlineData("items:", "allow: [disks]\nitems:", true)]
    public void Only_an_edit_that_can_affect_points_changes_the_hash(string before, string after, bool changes) =>
        Assert.Equal(changes, Hash(Text) != Hash(Text.Replace(before, after, StringComparison.Ordinal)));

    [Fact]
    public void The_order_of_items_does_not_count_but_the_content_of_a_lesson_does()
    {
        const string Questions = "{ questions: merge-clocks }";

        var original = HashItems($"{Questions}, {{ id: a, lesson: n-r-w }}");

        Assert.Equal(original, HashItems($"{{ id: a, lesson: n-r-w }}, {Questions}"));
        Assert.NotEqual(original, HashItems($"{Questions}, {{ id: a, lesson: always-writeable }}"));
    }

    private static string Hash(string text) => AssignmentHasher.Hash(SampleAssignment.Require(text));

    private static string HashItems(string items) => AssignmentHasher.Hash(SampleAssignment.WithItems(items));
}

using DynamoKv.Web.UI.Course.Homework;

namespace DynamoKv.Tests.UI.Course.Homework;

/// <summary>Tests the links that carry an assignment file.</summary>
public sealed class AssignmentLinkTests
{
    private const string Site = "http://localhost/course/";
    private const string Text = "title: Zoë's week\nitems:\n  - { questions: merge-clocks }\n  - { lesson: gossip }\n";

    [Fact]
    public void A_link_carries_the_file_in_its_fragment()
    {
        var link = AssignmentLink.Create(Site, Text)!;

        Assert.Equal(Site + "homework", new Uri(link).GetLeftPart(UriPartial.Query));
        Assert.Equal(Text, AssignmentLink.Read(link));
        Assert.Equal(Text, AssignmentLink.Read(link + ".")); // A link at the end of a sentence.
    }

    [Fact]
    public void A_truncated_link_never_opens_part_of_the_file()
    {
        var link = AssignmentLink.Create(Site, Text)!;

        Assert.All(
            Enumerable.Range(0, link.Length),
            length => Assert.True(AssignmentLink.Read(link[..length]) is null or Text));
        Assert.Null(AssignmentLink.Read(link[..^8]));
        Assert.Null(AssignmentLink.Read(link + "%20<"));
    }

    [Fact]
    [Limit("Assignment link")]
    public void A_file_that_is_too_long_has_no_link()
    {
        var random = new DeterministicRandom(1);

        Assert.Null(AssignmentLink.Create(Site,
            string.Concat(Enumerable.Range(0, 600).Select(_ => random.NextUInt64()))));
        Assert.Null(AssignmentLink.Create(Site, new string('#', 500_001)));
    }
}

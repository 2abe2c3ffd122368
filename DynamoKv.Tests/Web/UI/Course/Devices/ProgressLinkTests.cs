using DynamoKv.Web.Sessions.Links;
using DynamoKv.Web.UI.Classrooms;
using DynamoKv.Web.UI.Course.Challenges;
using DynamoKv.Web.UI.Course.Devices;
using DynamoKv.Web.UI.Course.Lessons;

namespace DynamoKv.Tests.UI.Course.Devices;

/// <summary>Tests the format of the link that carries a student's progress.</summary>
public sealed class ProgressLinkTests
{
    private const string Version1 = """
        {"lessons":{"gossip":{"progress":{"step":1,"reached":1,"marks":{"b":{"tries":2,"first_choice":0}}},
        "step_ids":["a","b"],"seed":7}},"challenges":{"stale-read":{"best":2,"answer":""}},
        "student":{"code":"BCDFGH","secret":"s"}}
        """;

    [Fact]
    public void Reads_version_1()
    {
        var progress = ProgressLink.Read(CreateLink(Version1) + ".").Progress!; // A link at the end of a sentence.

        var lesson = progress.Lessons["gossip"];
        Assert.Equal((1, 7), (lesson.Progress.Reached, lesson.Seed));
        Assert.Equal(new(Tries: 2, FirstChoice: 0), lesson.Progress.Marks["b"]);
        Assert.Equal(new SavedChallengeState(2, ""), progress.Challenges["stale-read"]);
        Assert.Equal(new ClassMembership("BCDFGH", "s"), progress.Student);
    }

    [Fact]
    public void A_link_has_its_content_only_in_the_fragment() => Assert.Equal(
        StudentDevice.Site + ProgressLink.PagePath,
        new Uri(ProgressLink.Create(StudentDevice.Site, WithAnswer(""))!).GetLeftPart(UriPartial.Query));

    [Fact]
    public void A_truncated_link_is_damaged()
    {
        var link = CreateLink(Version1);

        // The last characters only mark the end of the compressed data.
        Assert.All(
            Enumerable.Range(0, link.Length - 4),
            length => Assert.Equal((null, LinkFragmentError.Damaged), ProgressLink.Read(link[..length])));
    }

    [Theory]
    [InlineData("\"tries\":2", "\"tries\":-1")]
    [InlineData("\"tries\":2", "\"tries\":2147483647")]
    [InlineData("\"tries\":2", "\"choice\":-1")]
    [InlineData("\"tries\":2", "\"told\":\"Text from the link\"")]
    [InlineData("{\"tries\":2,\"first_choice\":0}", "null")]
    [InlineData("\"reached\":1", "\"reached\":2")]
    [InlineData("\"step_ids\"", "\"other\"")]
    [InlineData("\"lessons\"", "\"other\"")]
    [InlineData("\"answer\":\"\"", "\"answer\":null")]
    [InlineData("\"secret\":\"s\"", "\"secret\":null")]
    [InlineData("\"seed\":7", "\"seed\":[")]
    public void A_link_with_invalid_content_is_damaged(string original, string replacement) => Assert.Equal(
        (null, LinkFragmentError.Damaged),
        ProgressLink.Read(CreateLink(Version1.Replace(original, replacement, StringComparison.Ordinal))));

    [Fact]
    public void A_link_in_a_later_format_is_not_called_damaged() =>
        Assert.Equal((null, LinkFragmentError.NewerFormat), ProgressLink.Read("#progress=2.anything"));

    [Fact]
    [Limit("Progress link")]
    public void A_link_is_limited_when_compressed_and_when_expanded()
    {
        var random = new DeterministicRandom(1);
        var incompressible = WithAnswer(string.Concat(Enumerable.Range(0, 600).Select(_ => random.NextUInt64())));

        Assert.NotNull(ProgressLink.Read(CreateLink(Version1.PadRight(100_000))).Progress);
        Assert.Equal((null, LinkFragmentError.TooLarge), ProgressLink.Read(CreateLink(Version1.PadRight(100_001))));
        Assert.Null(ProgressLink.Create(StudentDevice.Site, WithAnswer(new string('a', 100_000))));
        Assert.Null(ProgressLink.Create(StudentDevice.Site, incompressible));
        var shortened = ProgressLink.Create(StudentDevice.Site, incompressible.WithoutMoves())!;
        Assert.Equal(2, ProgressLink.Read(shortened).Progress!.Challenges["stale-read"].Best);
    }

    private static string CreateLink(string json) => "#progress=1." + LinkFragment.Pack(json, UrlTextCodec.MaxLength);

    private static PortableProgress WithAnswer(string answer) => new(
        new Dictionary<string, SavedLessonState>(),
        new Dictionary<string, SavedChallengeState> { ["stale-read"] = new(2, answer) },
        null);
}

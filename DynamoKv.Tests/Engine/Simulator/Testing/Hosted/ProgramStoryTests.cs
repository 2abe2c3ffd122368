using DynamoKv.Engine.Testing;
using DynamoKv.Engine.Testing.Hosted;
using DynamoKv.Engine.Testing.Search;
using static DynamoKv.Tests.Testing.WorldTestRuns;

namespace DynamoKv.Tests.Testing.Hosted;

/// <summary>Tests the story and the replay page of a program that uses a test cluster.</summary>
public sealed class ProgramStoryTests
{
    [Fact]
    public void The_story_shows_a_TTL_a_missing_context_and_an_advance()
    {
        var result = Run(null, program =>
        {
            program.Write("k", "one", null, TimeSpan.FromMinutes(30));
            program.Update("k", _ => "two");
            program.Cluster.Advance(TimeSpan.FromHours(2));
        });

        Assert.Collection(
            Tell(result),
            line => Assert.Matches(@"^ann writes one to 'k' via . with a TTL of 30 min and without a context\.$", line),
            line => Assert.StartsWith("ann reads", line, StringComparison.Ordinal),
            line => Assert.Matches(@"^ann writes two to 'k' via .\.$", line),
            line => Assert.Equal("The time advances by 2 h.", line));
    }

    [Theory]
    [InlineData("*", null, ".")]
    [InlineData("stale", null, ", but the precondition fails (412).")]
    [InlineData("*", nameof(ClientFaultKind.DropRequest), ", but the network drops the request.")]
    [InlineData("*", nameof(ClientFaultKind.LoseResponse), ", but the network loses the response. Nothing is written.")]
    [InlineData("*", nameof(ClientFaultKind.DelayRequest), " (the network delays the request by 2s).")]
    public void A_conditional_put_is_one_write_whatever_happens_to_its_read(string tag, string? kind, string ending)
    {
        var fault = kind is null ? null : new ClientFault("ann", 2, Enum.Parse<ClientFaultKind>(kind), Seconds(2));

        var result = Run(fault, program =>
        {
            program.Write("k", "one", null);
            program.WriteIfMatch("k", "two", tag);
        });

        var line = Assert.Single(Tell(result).Skip(1));
        Assert.StartsWith("ann writes two to 'k' via ", line, StringComparison.Ordinal);
        Assert.EndsWith($" with a precondition{ending}", line, StringComparison.Ordinal);
        Assert.DoesNotContain("ann reads", Render(result), StringComparison.Ordinal);
    }

    [Fact]
    public void A_conditional_put_follows_the_write_that_overtakes_it()
    {
        var story = Tell(Run(null, program =>
        {
            program.Write("k", "one", null);
            program.WriteIfMatch("k", "two", "*", afterStep: () => program.Write("k", "other", null));
        }));

        Assert.Equal(["one", "other", "two", "other"], story.Select(line => line.Split(' ')[2]));
    }

    [Fact]
    public void A_late_write_has_a_line_between_the_writes_that_it_destroys_and_the_read()
    {
        var story = Tell(Run(new("ann", 1, ClientFaultKind.DelayRequest, Seconds(15)), WriteTwice));

        Assert.Equal("ann's late write of one to 'k' without a context takes effect.", story[^2]);
        Assert.EndsWith("gets one.", story[^1], StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(nameof(ClientFaultKind.DelayRequest), 1)]
    [InlineData(nameof(ClientFaultKind.LoseResponse), 1)]
    [InlineData(nameof(ClientFaultKind.DropRequest), 0)]
    public void The_page_marks_a_fault_and_reports_no_response_that_the_client_missed(string kind, int missed)
    {
        var page = Render(Run(new("ann", 2, Enum.Parse<ClientFaultKind>(kind), Seconds(15)), WriteTwice));

        Assert.Matches("data-fault>[^<]*</a> ann writes two", page);
        Assert.Contains("\"tone\":\"fault\",\"text\":\"ann writes two", page, StringComparison.Ordinal);
        Assert.Equal(missed, page.Split("never reaches ann").Length - 1);

        // Only the first write is acknowledged.
        Assert.Equal(1, page.Split("is acknowledged to ann").Length - 1);
    }

    [Theory]
    [InlineData("bob", "bob")]
    [InlineData("user {0}", "user {0}")]
    [InlineData(TestCluster.UnnamedUser, "The client")]
    public void The_page_names_the_user_that_receives_a_response(string user, string expected)
    {
        var page = Render(Run(null, program =>
        {
            program.Write("the client", "one", null);
            program.User = user;
            program.Read("the client");
        }));

        Assert.Contains("The write to the client is acknowledged to ann", page, StringComparison.Ordinal);
        Assert.Contains($"\"{expected} reads the client and gets", page, StringComparison.Ordinal);
    }

    [Fact]
    public void The_page_has_the_whole_of_each_shortened_value_as_text()
    {
        var padding = new string('x', 5_000);

        var page = Render(Run(null, program =>
        {
            program.Write("short", "one", null);
            program.Write("k", $"{padding}<b>", null);
            program.Read("k");
        }));

        Assert.Equal(2, page.Split("<details>").Length - 1);
        Assert.Equal(2, page.Split($"{padding}&lt;b&gt;</pre>").Length - 1);
    }

    private static void WriteTwice(SequentialProgram program)
    {
        program.Write("k", "one", null);
        program.Write("k", "two", null);
        program.Cluster.Settle();
        program.Read("k");
    }

    private static WorldRunResult Run(ClientFault? fault, Action<SequentialProgram> steps) =>
        SequentialProgram.Run(Calm with { ClientFaults = fault is null ? [] : [fault] }, program =>
        {
            program.User = "ann";
            steps(program);
            return true;
        });

    private static string[] Tell(WorldRunResult result) => [.. WorldStory.Tell(result, 24).Select(line => line.Text)];

    private static string Render(WorldRunResult result) => FailureReport.RenderPage(result, "", "", "", true);
}

using DynamoKv.Engine.Hunting;
using DynamoKv.Engine.Hunting.Stories;
using DynamoKv.Engine.Scenarios.Running;
using static DynamoKv.Tests.Hunting.ShrinkFixtures;

namespace DynamoKv.Tests.Hunting;

/// <summary>Tests the plain-English story of a failure.</summary>
public sealed class FailureStoryTests
{
    [Slow]
    [Fact]
    public async Task Tells_a_stale_read_in_five_lines()
    {
        var minimal = (await ShrinkAsync(ReadLibrary("stale-read-under-partition"))).Failure;

        Assert.Equal(
            [
                "1. 0.000 s  The replicas of 'cart:alice' are A, B and C. The strict quorums are R = 1 and W = 2.",
                "2. 1.000 s  A network partition separates C from A and B.",
                "3. 2.000 s  ann writes 'bread' to 'cart:alice' via A. The write is acknowledged by A and B.",
                "4. 3.000 s  ann reads 'cart:alice' via C and gets no value from C.",
                "5. 3.000 s  Violation of 'a1' (stale_reads): ann's read returned no value for 'cart:alice', "
                    + "although ann's write of 'bread' was acknowledged 996 ms before the read began.",
            ],
            FailureStory.Format(FailureStory.Tell(minimal)).Split('\n'));
    }

    [Theory]
    [InlineData("buffered-writes-lose-the-unflushed", "acknowledged by A and B, but so far it is only in memory.")]
    [InlineData("a-coordinator-ahead-of-its-time", "However, 'milk' has a later timestamp and wins.")]
    [InlineData("a-coordinator-dies-before-it-answers", "gets no response, because the connection breaks.")]
    [InlineData("primaries-only", "because too few primary replicas respond.")]
    public void Explains_the_result_of_a_request(string name, string text) => Assert.Contains(
        FailureStory.Tell(Fail(ReadLibrary(name))), line => line.Text.EndsWith(text, StringComparison.Ordinal));

    [Fact]
    public void A_resurrection_includes_the_message_that_brings_the_value_back()
    {
        var failure = Fail(Parse("""
            until: 8s
            settle: 1s
            cluster: { nodes: [A, B, C], coordinator: entry_node, reaping: { grace: 100ms, every: 200ms, settle: 100ms } }
            workload:
              script:
                - { at: 1s, id: w, client: ann, via: A, put: { key: x, value: v1 } }
                - { at: 1500ms, id: d, client: ann, via: B, delete: { key: x } }
            faults: [ { id: late, at: 999ms, for: 2ms, link: { from: A, to: C, delay: 6s } } ]
            assert: [ { id: gone, kind: no_resurrection } ]
            """));

        Assert.Equal(
            "A delayed message brings 'v1' back to node C, which no longer has the tombstone of 'x'.",
            FailureStory.Tell(failure)[^2].Text);
    }

    [Fact]
    public async Task A_long_run_yields_and_has_the_same_story()
    {
        var failure = Fail(Parse(
            "until: 3s\nsettle: 1s\nworkload: { clients: 4, rate: { open: 200/s } }\n"
            + "assert: [{ id: none, kind: siblings, max: 0 }]"));
        var yields = 0;
        var options = new HuntOptions
        {
            Yield = _ =>
            {
                yields++;
                return ValueTask.CompletedTask;
            },
        };

        var story = await FailureStory.TellAsync(failure, options);

        Assert.NotEqual(0, yields);
        Assert.Equal(FailureStory.Format(FailureStory.Tell(failure)), FailureStory.Format(story));
    }

    [Fact]
    public void A_long_story_is_abbreviated_and_still_ends_with_the_violation()
    {
        var file = ReadLibrary("read-your-writes-broken") with { Until = TimeSpan.FromSeconds(1) };

        var story = FailureStory.Tell(Fail(file));

        Assert.Equal(FailureStory.MaxLines, story.Length);
        Assert.Equal(story.OrderBy(line => line.At), story);
        Assert.Single(story, line => line.Text.Contains("events are omitted", StringComparison.Ordinal));
        Assert.Matches(
            @"^Violation of 'a1' \(session\): (c\d)'s read returned .* although \1's own write of", story[^1].Text);
    }

    [Theory]
    [InlineData("crash: { node: [A, B], lose: disk }", "Nodes A and B crash and lose their disks.", "restart.")]
    [InlineData("pause: { node: C }", "Node C pauses and stops responding.", "Node C resumes.")]
    [InlineData("cut: { from: A, to: B }", "The network starts to drop all messages from A to B.", "through again.")]
    [InlineData("link: { to: B, loss: 50% }", "Traffic to node B degrades: 50% message loss.", "back to normal.")]
    [InlineData("clock: { node: A, offset: -5s }", "The clock of node A is now 5 s behind.", "is corrected.")]
    [InlineData("slow: { node: [A, B], by: 12ms }", "Nodes A and B slow down by 12 ms per request.", "normal speed.")]
    [InlineData("disk: { node: A, slow: 1s }", "Node A slows down by 1 s per disk write.", "normal speed.")]
    [InlineData("disk: { node: A, full: true }", "Node A runs out of disk space.", "has disk space again.")]
    public void Describes_the_start_and_end_of_a_fault(string action, string start, string end)
    {
        var file = Parse($"until: 4s\nfaults: [{{ id: f, at: 1s, for: 2s, {action} }}]");
        using var runner = new ScenarioRunner(file, file.Seed, new MemoryStoreFactory());
        runner.Advance(file.Until);

        var lines = FailureStory.DescribeFaults(runner.Run.Log);

        Assert.Equal([1, 3], lines.Select(line => line.At.TotalSeconds));
        Assert.Equal(start, lines[0].Text);
        Assert.EndsWith(end, lines[1].Text, StringComparison.Ordinal);
    }

    [Fact]
    public void Formatting_aligns_times_and_removes_control_characters() => Assert.Equal(
        "1.  0.500 s  a b\n2. 12.000 s  c [2J",
        FailureStory.Format([new(TimeSpan.FromSeconds(0.5), "a\nb"), new(TimeSpan.FromSeconds(12), "c\u001b[2J")]));
}

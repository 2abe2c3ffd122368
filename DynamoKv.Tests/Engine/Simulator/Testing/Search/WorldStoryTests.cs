using DynamoKv.Client;
using DynamoKv.Client.Mergeable;
using DynamoKv.Engine.Testing;
using DynamoKv.Engine.Testing.Search;
using static DynamoKv.Tests.Testing.WorldTestRuns;

namespace DynamoKv.Tests.Testing.Search;

/// <summary>Tests how a story describes the requests that fail.</summary>
public sealed class WorldStoryTests
{
    [Theory]
    [InlineData("reads 'likes' via A and gets counter 780.")]
    [InlineData("writes set {draft} to 'tags' via A.")]
    [InlineData("writes register \"Ann\" to 'name' via A.")]
    [InlineData("""writes {"type":"pn-counter/1"} to 'k' via A without a context.""")]
    public void Mergeable_values_are_shown_without_their_actors(string line)
    {
        var result = Pass(async world =>
        {
            var ann = world.Pin("ann", "A");
            await new SharedCounter(ann, "likes").AddAsync(700, NoToken);
            await new SharedCounter(world.Client("bob"), "likes").AddAsync(80, NoToken);
            await new SharedCounter(ann, "likes").GetAsync(NoToken);
            await new SharedSet(ann, "tags").AddAsync("draft", NoToken);
            await new SharedRegister<string>(ann, "name").SetAsync("Ann", NoToken);
            await ann.WriteAsync("""{"type":"pn-counter/1"}""");
        });

        Assert.Contains($"ann {line}", WorldStory.Tell(result, 24).Select(one => one.Text));
    }

    [Theory]
    [InlineData(false, false, "but the precondition fails (412).")]
    [InlineData(true, false, "but the key already exists (412).")]
    [InlineData(false, true, "but the network loses the response. Nothing is written.")]
    public void A_rejected_conditional_put_is_shown_with_its_value(bool ifAbsent, bool isLost, string ending)
    {
        var result = Pass(async world =>
        {
            var ann = world.Pin("ann", "A");
            await ann.WriteAsync("milk");
            if (isLost)
            {
                world.Faults.LoseNextWriteResponse("ann");
            }

            WriteOptions options = ifAbsent ? new() { IfAbsent = true } : new() { IfMatch = "\"stale\"" };
            await ann.PutAsync(KeyContext.Blind("k"), "eggs", options, NoToken);
        });

        Assert.Equal(
            $"ann writes eggs to 'k' via A with a precondition, {ending}", WorldStory.Tell(result, 24)[1].Text);
    }

    [Theory]
    [InlineData(0, @"(context|milk)\.$")]
    [InlineData(2, @"\. Fallback nodes? . (and . )?takes? part in place of [A-E]( and .)?\.$")]
    public void A_line_names_the_fallback_nodes_of_a_read_or_a_write(int crashes, string ending)
    {
        var result = Pass(async world =>
        {
            var replicas = world.ReplicasOf("k");
            await world.DelayAsync(Seconds(3));
            foreach (var node in replicas.Skip(1).Take(crashes))
            {
                world.Faults.Crash(node);
            }

            await world.DelayAsync(Seconds(30));
            var ann = world.Pin("ann", replicas[0]);
            await ann.WriteAsync("milk");
            await ann.ReadAsync();
        });

        Assert.Collection(
            WorldStory.Tell(result, 24).Select(line => line.Text).TakeLast(2),
            line => Assert.Matches($"^ann writes milk.*{ending}", line),
            line => Assert.Matches($"^ann reads.*{ending}", line));
    }

    [Fact]
    public void Each_call_that_meets_a_fault_has_one_line_with_its_outcome()
    {
        var result = Pass(async world =>
        {
            var ann = world.Client("ann");
            await ann.WriteAsync("milk");
            world.Faults.LoseNextResponse("ann");
            await ann.WriteAsync("eggs");
            world.Faults.LoseNextResponse("ann");
            await new SharedCounter(ann, "likes").AddAsync(1, NoToken);
            await Record.ExceptionAsync(() => new SharedSet(ann, "tags").AddAsync("draft", new(canceled: true)));
        });

        Assert.Equal(
            [
                "ann's put of 'k' returns Unknown.",
                "ann's change of 'likes' returns Applied.",
                "ann's change of 'tags' is canceled.",
            ],
            WorldStory.Tell(result, 24).Select(one => one.Text)
                .Where(text => text.StartsWith("ann's", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData(nameof(ClientFaultKind.DropRequest), ", but the network drops the request.")]
    [InlineData(
        nameof(ClientFaultKind.LoseResponse), ", but the network loses the response. The write is applied anyway.")]
    [InlineData(nameof(ClientFaultKind.DelayRequest), " (the network delays the request by 2s).")]
    public void A_request_and_its_fault_share_one_line(string kind, string ending)
    {
        var fault = new ClientFault("ann", 1, Enum.Parse<ClientFaultKind>(kind), Seconds(2));

        var result = Pass(world => world.Pin("ann", "A").WriteAsync("milk"), Calm with { ClientFaults = [fault] });

        Assert.Equal($"ann writes milk to 'k' via A without a context{ending}", WorldStory.Tell(result, 24)[0].Text);
    }

    [Theory]
    [InlineData(0, false)]
    [InlineData(30, false)]
    [InlineData(30, true)]
    public void A_shortened_story_keeps_the_latest_write(int earlierWrites, bool readsFail)
    {
        var result = Pass(async world =>
        {
            var (ann, bob) = (world.Client("ann"), world.Pin("bob", "A"));
            for (var row = 0; row < earlierWrites; row++)
            {
                await ann.PutAsync(KeyContext.Blind($"row/{row}"), "old", cancellationToken: NoToken);
            }

            world.Faults.Disconnect("bob", readsFail ? "A" : "B");
            await ReadRowsAsync();
            await ann.PutAsync(KeyContext.Blind("k"), "milk", cancellationToken: NoToken);
            await ReadRowsAsync();

            async Task ReadRowsAsync()
            {
                for (var row = 0; row < 25; row++)
                {
                    await Record.ExceptionAsync(() => bob.GetAsync($"row/{row}", cancellationToken: NoToken));
                }
            }
        });

        var story = WorldStory.Tell(result, 24);

        Assert.Contains(story, line => line.Text.StartsWith("ann writes milk", StringComparison.Ordinal));
        Assert.Contains(story, line => line.Text.StartsWith("bob is disconnected", StringComparison.Ordinal));
    }

    [Theory]
    [InlineData(true, "times out before any node stores the write.")]
    [InlineData(false, "times out. The write may take effect.")]
    public void A_write_that_times_out_may_take_effect_only_if_a_node_stored_it(bool ifAbsent, string ending)
    {
        var result = Pass(world =>
        {
            var replicas = world.ReplicasOf("k");
            world.Faults.Pause(replicas[1]);
            world.Faults.Pause(replicas[2]);
            var options = new WriteOptions { IfAbsent = ifAbsent, QuorumTimeout = TimeSpan.FromMilliseconds(10) };
            return world.Pin("ann", replicas[0]).PutAsync(KeyContext.Blind("k"), "milk", options, NoToken);
        });

        Assert.Contains(WorldStory.Tell(result, 24), line => line.Text.EndsWith(ending, StringComparison.Ordinal));
    }
}

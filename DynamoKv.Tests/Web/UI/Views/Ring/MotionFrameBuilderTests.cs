// Tests the message animation frames that are sent to the browser.
using DynamoKv.Web.UI.Views.Ring.Animation;

namespace DynamoKv.Tests.UI.Views.Ring;

public sealed class MotionFrameBuilderTests : ComponentTestBase
{
    [Fact]
    public void The_first_frame_resets_the_animation_with_all_in_flight_messages()
    {
        var frame = new MotionFrameBuilder().BuildFrame(Viewer)!;
        Assert.True(frame.Reset);
        Assert.Equal(Snapshot.InFlight.Keys.Select(number => (double)number), frame.Messages.Select(row => row[0]));
    }

    [Fact]
    public void Later_frames_carry_every_message_exactly_once()
    {
        var composer = new MotionFrameBuilder();
        composer.BuildFrame(Viewer);
        var before = Viewer.State.Cursor;
        var reported = new List<double>();
        for (var tick = 0; tick < 30; tick++)
        {
            AdvanceTicks(1);
            var frame = composer.BuildFrame(Viewer);
            Assert.Equal(frame?.Messages.Count, frame?.Signs.Count);
            Assert.Equal(frame?.Messages.Count, frame?.Requests.Count);
            reported.AddRange(frame?.Messages.Select(row => row[0]) ?? []);
        }

        var sent = Harness.Main.ReadLog(before + 1, 10_000).Select(entry => entry.What).OfType<WorldEvent.MessageSent>();
        Assert.NotEmpty(reported);
        Assert.Equal(sent.Select(message => (double)message.Number), reported);
    }

    [Fact]
    public void Messages_refer_to_nodes_by_their_index_among_the_nodes_that_are_drawn()
    {
        var (omitted, drawn) = (Snapshot.Nodes.Keys.First(), Snapshot.Nodes.Keys.Skip(1).ToArray());
        var builder = new MotionFrameBuilder { OmittedNodes = [omitted] };
        builder.BuildFrame(Viewer);
        var (before, rows) = (Viewer.State.Cursor, new List<double[]>());
        for (var tick = 0; tick < 30; tick++)
        {
            AdvanceTicks(1);
            rows.AddRange(builder.BuildFrame(Viewer)?.Messages ?? []);
        }

        var sent = Harness.Main.ReadLog(before + 1, 10_000).Select(entry => entry.What).OfType<WorldEvent.MessageSent>()
            .Where(message => message.Sender != omitted && message.Receiver != omitted);
        Assert.NotEmpty(rows);
        Assert.Equal(
            sent.Select(message => (message.Sender, message.Receiver)),
            rows.Select(row => (drawn[(int)row[1]], drawn[(int)row[2]])));
    }

    [Fact]
    public void A_paused_viewer_gets_one_frame_with_a_rate_of_zero()
    {
        Viewer.Seek(5);
        var composer = new MotionFrameBuilder();
        Assert.Equal(0, composer.BuildFrame(Viewer)!.Rate);
        Assert.Null(composer.BuildFrame(Viewer));
    }

    [Fact]
    public void Pausing_replaces_the_animated_messages_with_those_still_in_flight()
    {
        var composer = new MotionFrameBuilder();
        composer.BuildFrame(Viewer);
        Viewer.Pause();
        var frame = composer.BuildFrame(Viewer)!;
        Assert.Equal((true, true), (frame.Reset, frame.KeepsLosses));
        Assert.Equal(Snapshot.InFlight.Keys.Select(number => (double)number), frame.Messages.Select(row => row[0]));
    }

    [Fact]
    public void Frames_identify_the_users_own_request_until_its_last_message_arrives()
    {
        var composer = new MotionFrameBuilder();
        composer.BuildFrame(Viewer);
        _ = Harness.Main.SubmitAsync(
            null, Sessions.SessionTestHarness.CreatePut("mine", "milk"), operation => Viewer.OwnOperation = operation,
            TestContext.Current.CancellationToken);
        var reported = Enumerable.Range(0, 50).Select(_ =>
        {
            AdvanceTicks(1);
            return composer.BuildFrame(Viewer)?.Own;
        }).OfType<string>().ToArray();

        Assert.Equal(Viewer.OwnOperation.ToString(), reported.First(own => own.Length > 0));
        Assert.Equal("", reported[^1]);
        // A ring view that opens later does not highlight the completed request.
        Assert.Equal("", new MotionFrameBuilder().BuildFrame(Viewer)!.Own);
    }
}

// Tests how a real node divides its time between clients and recovery.
using DynamoKv.Engine.Hosting.EventLoop;

namespace DynamoKv.Tests.Hosting;

public sealed class WorkMeterTests
{
    [Fact]
    public void Recovery_pays_for_its_steps_and_their_share_of_the_commit()
    {
        var time = new ManualTimeProvider();
        var meter = new WorkMeter(time);
        var get = new ClientRequest.Get(default, Key.Of("cart"), RequestOptions.None);
        time.Advance(TimeSpan.FromSeconds(1)); // The loop is idle.

        meter.BeginBatch();
        time.Advance(TimeSpan.FromMilliseconds(3));
        meter.RecordStep(NodeInput.TimerFired(new NodeTimer.ServeTransfers()));
        time.Advance(TimeSpan.FromMilliseconds(5));
        meter.RecordStep(NodeInput.TimerFired(new NodeTimer.GossipDue()));
        time.Advance(TimeSpan.FromMilliseconds(1));
        meter.RecordStep(NodeInput.RequestReceived(get));
        meter.RecordCommit(TimeSpan.FromMilliseconds(8));

        Assert.Equal(TimeSpan.FromMilliseconds(3 + 6), meter.Read().Recovery);
        Assert.Equal(TimeSpan.FromMilliseconds(4), meter.Read().Clients);
    }
}

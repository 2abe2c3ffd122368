// Compares a key's timeline with a simple scan of the whole event log.
using DynamoKv.Web.UI.Cluster.Keys;

namespace DynamoKv.Tests.UI.Cluster.Keys;

public sealed class KeyTimelineTests : ComponentTestBase
{
    private static readonly Key Cart = Key.Of("cart:alice");

    [Fact]
    public void The_timeline_matches_a_full_log_scan()
    {
        var history = new KeyTimeline(Cart);
        history.CatchUp(Harness.Main);

        var log = Harness.Main.ReadLog(1, int.MaxValue);
        var dots = log.Select(entry => entry.What).OfType<TraceEvent.VersionsStored>().Where(stored => stored.Key == Cart)
            .SelectMany(stored => stored.Versions.Siblings.Select(version => version.Dot)).Distinct();
        var requestEvents = log.Where(entry => entry.What is TraceEvent.RequestEntered entered && entered.Request.Key == Cart).Select(entry => entry.Number);

        Assert.NotEmpty(history.Versions);
        Assert.Equal(dots, history.Versions.Select(story => story.Version.Dot));
        Assert.Equal(requestEvents, history.Operations.Select(story => story.Event));
        Assert.False(history.IsTruncated);
    }

    [Fact]
    public void Incremental_updates_give_the_same_timeline_as_a_full_read()
    {
        var all = new KeyTimeline(Cart);
        var incremental = new KeyTimeline(Cart);
        incremental.CatchUp(Harness.Main);
        PutCartValue("bread");
        AdvanceTicks(20);
        incremental.CatchUp(Harness.Main);
        all.CatchUp(Harness.Main);

        Assert.Equal(3, all.Versions[^1].Nodes.Count);
        Assert.Equal(all.Versions.Select(story => string.Join(' ', story.Nodes)), incremental.Versions.Select(story => string.Join(' ', story.Nodes)));
        Assert.All(all.Operations, story => Assert.NotNull(story.Response));
        Assert.Equal(all.Operations, incremental.Operations);
    }

    [Fact]
    public void A_truncated_timeline_keeps_the_newest_entries()
    {
        var pile = Key.Of("pile");
        var history = new KeyTimeline(pile);
        for (var number = 0; number <= KeyTimeline.MaxRows; number++)
        {
            _ = Harness.SubmitAsync(Sessions.SessionTestHarness.CreatePut(pile.Text, $"value {number}"));
            AdvanceTicks(1);
        }

        AdvanceTicks(10);
        history.CatchUp(Harness.Main);

        Assert.True(history.IsTruncated);
        Assert.Equal(KeyTimeline.MaxRows, history.Operations.Count);
        Assert.Equal($"value {KeyTimeline.MaxRows}", System.Text.Encoding.UTF8.GetString(((ClientRequest.Put)history.Operations[^1].Request).Content.Value.Span));
        Assert.Equal(history.Versions.Count, history.Versions.Select(story => story.Version.Dot).Distinct().Count());
    }

    [Fact]
    public async Task Replicas_are_listed_in_preference_list_order()
    {
        var replicas = await KeyReplicas.ReadAsync(Harness.Main, Cart, CancellationToken.None);

        Assert.Equal(
            Harness.Main.Ring.PreferenceListOf(Cart, 3).AsEnumerable(), replicas.Copies.Select(copy => copy.Node));
        Assert.All(replicas.Copies, copy => Assert.False(copy.Versions.IsEmpty));
    }

    private void PutCartValue(string value) => _ = Harness.SubmitAsync(Sessions.SessionTestHarness.CreatePut(Cart.Text, value));
}

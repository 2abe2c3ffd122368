// Tests the captions shown to a user who opens a run during an idle period.
using DynamoKv.Engine.Scenarios;
using DynamoKv.Tests.Sessions;
using DynamoKv.Web.UI.Views;

namespace DynamoKv.Tests.UI.Views;

public sealed class LogCursorTests : IDisposable
{
    private readonly SessionTestHarness _harness = new();

    public void Dispose() => _harness.Dispose();

    [Fact]
    public void The_last_caption_is_still_found_after_a_long_idle_period()
    {
        var run = _harness.Runs.Create(
            ScenarioReader.Require(
                "dynamokv: 1\nname: quiet\nuntil: 60s\ncluster: { anti_entropy: off }\nworkload: { clients: 2, stop: 2s }\n"),
            seed: null);
        run.Controls!.AdvanceTo(Instant.After(TimeSpan.FromSeconds(60)), TestContext.Current.CancellationToken);
        var head = run.Current.Playback.LastEvent;
        var cursor = new LogCursor(run);

        cursor.MoveTo(head);

        var last = cursor.Captions[^1];
        Assert.True(last.EventNumber < head - LogCursor.CaptionReplayEvents, $"Expected only gossip near the end of the log, but found: {last.Text}");
        Assert.Equal(head, cursor.Snapshot.EventNumber);
        Assert.Equal(run.SnapshotAt(head), cursor.Snapshot);
        Assert.Empty(cursor.PassedEvents);
    }
}

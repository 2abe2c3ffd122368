using DynamoKv.Engine.Scenarios;
using DynamoKv.Tests.Sessions;

namespace DynamoKv.Tests.UI.Lab;

/// <summary>Tests which key the Lab shows when it opens.</summary>
public sealed class OpeningKeyTests : LabTestBase
{
    private string ShownKey => Assert.Single(Read(".is-selected .key-name"));

    [Slow]
    [Theory]
    [InlineData(3)]
    [InlineData(5)]
    [InlineData(12)]
    public void A_busy_run_of_any_size_opens_on_the_cart(int nodes)
    {
        var run = Harness.Runs.Create(CartsScenario.Create(7, Quorum.Default, nodes), seed: null);
        Advance(run, 5);
        run.Controls!.Apply(new LoadAction(20));
        Advance(run, 60);

        Open($"/lab/{run.Name}");

        Assert.Equal("cart:home", ShownKey);
    }

    [Theory]
    [InlineData(true)]
    [SlowData(false)]
    public async Task The_Lab_opens_and_stays_on_the_last_key_of_the_api(bool isStored)
    {
        _ = Harness.SubmitAsync(SessionTestHarness.CreatePut("first", "tea"));
        _ = Harness.SubmitAsync(
            isStored ? SessionTestHarness.CreatePut("last", "jam") : SessionTestHarness.CreateGet("last"));
        Harness.Controls.Apply(new LoadAction(50));
        Advance(Harness.Main, 5); // The snapshot no longer lists the requests.

        Open();
        await AdvanceAsync(1);

        Assert.Equal("last", ShownKey);
    }

    [Fact]
    public void A_replay_of_a_run_opens_on_the_last_key_of_its_user()
    {
        _ = Harness.SubmitAsync(SessionTestHarness.CreatePut("mine", "tea"));
        Advance(Harness.Main, 2);
        var saved = Harness.Main.SaveAsScenario()!;
        var replay = Harness.Runs.Create(Harness.Main.Scenario! with { ManualActions = saved.ManualActions }, null);
        Advance(replay, 6);

        Open($"/lab/{replay.Name}");

        Assert.Equal("mine", ShownKey);
    }

    [Fact]
    public void A_link_to_an_earlier_event_ignores_later_requests()
    {
        var earlier = Harness.Main.LastEvent;
        Advance(Harness.Main, 1);
        _ = Harness.SubmitAsync(SessionTestHarness.CreatePut("later", "tea"));
        Advance(Harness.Main, 1);

        Open($"/lab/main?e={earlier}");

        Assert.Equal("cart:home", ShownKey);
    }

    private static void Advance(IClusterSession run, double seconds) =>
        run.Controls!.AdvanceTo(run.Now + TimeSpan.FromSeconds(seconds), TestContext.Current.CancellationToken);
}

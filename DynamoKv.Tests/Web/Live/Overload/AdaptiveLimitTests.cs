using DynamoKv.Web.Live.Overload;

namespace DynamoKv.Tests.Live.Overload;

/// <summary>Tests the controller against <see cref="QueueingModel"/>, in simulated time.</summary>
public sealed class AdaptiveLimitTests
{
    private const int ManyClients = 5_000;
    private static readonly TimeSpan SlowRoundTrip = TimeSpan.FromMilliseconds(200);

    public static TheoryData<ulong> Seeds => [1, 2, 3];

    [Fact]
    public void The_model_collapses_without_a_limit()
    {
        var model = new QueueingModel(nodeCount: 5, seed: 1) { IsLimited = false };
        model.SetClients(500);
        model.Run(5);

        Assert.InRange(model.Run(5).Rate, 0, 0.2 * model.Capacity);
    }

    [Theory]
    [MemberData(nameof(Seeds))]
    public void A_cold_start_reaches_the_capacity_without_timeouts(ulong seed)
    {
        var model = new QueueingModel(nodeCount: 1, seed);
        model.SetClients(ManyClients);

        Assert.Equal(0, model.Run(3).Timeouts);
        AssertUsesCapacity(model, model.Run(10));
    }

    [Theory]
    [MemberData(nameof(Seeds))]
    public void A_sudden_tenfold_load_causes_no_timeouts(ulong seed)
    {
        var model = new QueueingModel(nodeCount: 5, seed);
        model.SetClients(50);
        AssertUsesCapacity(model, model.Run(5));

        model.SetClients(500);

        AssertUsesCapacity(model, model.Run(10));
    }

    [Theory]
    [MemberData(nameof(Seeds))]
    public void The_limits_follow_a_fivefold_drop_in_capacity_and_its_return(ulong seed)
    {
        var model = new QueueingModel(nodeCount: 5, seed) { Capacity = 15_000 };
        model.SetClients(ManyClients);
        model.Run(3);

        model.Capacity = 3_000;
        model.Run(3);
        AssertUsesCapacity(model, model.Run(5));

        model.Capacity = 15_000;
        AssertUsesCapacity(model, model.Run(3));
    }

    [Theory]
    [MemberData(nameof(Seeds))]
    public void Five_controllers_share_the_capacity_even_if_they_start_in_turn(ulong seed)
    {
        var model = new QueueingModel(nodeCount: 5, seed);
        model.SetClients(1);
        foreach (var node in model.Nodes)
        {
            node.Clients = ManyClients;
            model.Run(3);
        }

        var period = model.Run(60);

        AssertUsesCapacity(model, period);
        Assert.InRange(period.Median, TimeSpan.Zero, 1.2 * AdaptiveLimit.LowestTarget);
        var equalShare = model.Nodes.Average(node => node.Successes);
        Assert.All(model.Nodes, node => Assert.InRange(node.Successes / equalShare, 0.6, 1.4));
    }

    [Theory]
    [InlineData(70, true)]
    [InlineData(200, true)]
    [InlineData(200, false)]
    [InlineData(600, true)]
    public void A_slow_network_is_not_throttled(int roundTripMilliseconds, bool startsFast)
    {
        const int clients = 1_000;
        var model = new QueueingModel(nodeCount: 1, seed: 1) { Capacity = 30_000 };
        model.SetClients(clients);
        model.Run(startsFast ? 1 : 0.001);

        model.Delay = TimeSpan.FromMilliseconds(roundTripMilliseconds);
        model.Run(15 * model.Delay.TotalSeconds);

        Assert.InRange(model.Run(6).Rate * model.Delay.TotalSeconds / clients, 0.95, 1.05);
    }

    [Theory]
    [MemberData(nameof(Seeds))]
    public void Overload_on_a_slow_network_is_limited_too(ulong seed)
    {
        var model = new QueueingModel(nodeCount: 5, seed) { Delay = SlowRoundTrip };
        model.SetClients(ManyClients);
        model.Run(10);

        AssertUsesCapacity(model, model.Run(30));
    }

    [Fact]
    public void The_target_falls_again_when_the_network_becomes_fast()
    {
        var model = new QueueingModel(nodeCount: 5, seed: 1) { Delay = SlowRoundTrip };
        model.SetClients(ManyClients);
        model.Run(10);
        Assert.All(model.Nodes, node => Assert.True(node.Limit.Target > SlowRoundTrip));

        model.Delay = TimeSpan.FromMilliseconds(2);
        model.Run(10);

        Assert.All(model.Nodes, node => Assert.InRange(node.Limit.Target / AdaptiveLimit.LowestTarget, 1, 1.1));
    }

    [Theory]
    [InlineData(0.2)]
    [SlowData(0.6)]
    public void Requests_to_a_failed_member_do_not_throttle_the_others(double lostShare)
    {
        Assert.InRange(MeasureRate(isLimited: true) / MeasureRate(isLimited: false), 0.95, 1.05);

        double MeasureRate(bool isLimited)
        {
            var model = new QueueingModel(nodeCount: 1, seed: 1) { Capacity = 20_000, IsLimited = isLimited };
            model.SetClients(1_000);
            model.Run(1);
            model.LostShare = lostShare;
            return model.Run(10).Rate;
        }
    }

    [Fact]
    public void An_unused_limit_expires()
    {
        var model = new QueueingModel(nodeCount: 1, seed: 1) { Capacity = 20_000 };
        model.SetClients(1_000);
        model.Run(1);
        var limit = model.Nodes[0].Limit;
        Assert.InRange(limit.Value, 1_000, 2_000);

        model.SetClients(1);
        model.Run(AdaptiveLimit.IdleAfter.TotalSeconds + 1);

        Assert.Equal(AdaptiveLimit.Initial, limit.Value);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(300)]
    public void The_limit_stays_within_the_setting(int maximum)
    {
        var limit = new AdaptiveLimit(maximum);
        for (var now = TimeSpan.Zero; now.TotalSeconds < 1; now += TimeSpan.FromMilliseconds(1))
        {
            limit.RecordResponse(now, now + TimeSpan.FromMilliseconds(1), roundTrips: 1, limit.Value);
        }

        Assert.Equal(maximum, limit.Value);
    }

    private static void AssertUsesCapacity(QueueingModel model, QueueingModel.Period period)
    {
        Assert.Equal(0, period.Timeouts);
        Assert.InRange(period.Rate / model.Capacity, 0.9, 1.05);
    }
}

// Tests which protocol features the random runs enable, and that the runs exercise them.
using DynamoKv.Engine.Node.Replicas;
using DynamoKv.Engine.Simulation.Swarm;

namespace DynamoKv.Tests.Simulation.Swarm;

public sealed class SwarmProfileTests
{
    private static readonly SwarmKind[] Kinds =
    [
        SwarmKind.Default, SwarmKind.VectorClocks, SwarmKind.LastWriteWins, SwarmKind.Growth, SwarmKind.NodeLoss,
        SwarmKind.BulkWrites, SwarmKind.PacedScans, SwarmKind.Outages, SwarmKind.Procedures,
    ];

    [Theory]
    [InlineData(1)]
    [InlineData(25)]
    [InlineData(60)]
    public void At_least_half_of_the_runs_of_every_kind_use_the_production_profile(int count) =>
        Assert.All(Kinds, kind => Assert.InRange(
            DrawFeatures(kind, SwarmProfile.Mixed, count).Count(IsProduction), (count + 1) / 2, count));

    [Fact]
    public void Other_runs_draw_each_pair_of_features_in_every_combination()
    {
        var draws = DrawFeatures(SwarmKind.Default, SwarmProfile.Mixed, SwarmFixture.SeedCount)
            .Where(features => !IsProduction(features)).ToList();
        var pairs = ProtocolProfile.AllFeatures.SelectMany(
            first => ProtocolProfile.AllFeatures.Where(second => second > first).Select(second => first | second));

        Assert.All(pairs, pair => Assert.Equal(4, draws.CountBy(draw => draw & pair).Count(one => one.Value >= 10)));
    }

    [Fact]
    public void Production_profile_can_be_forced_for_every_seed() => Assert.All(
        Kinds, kind => Assert.Equal(10, DrawFeatures(kind, SwarmProfile.Production, 10).Count(IsProduction)));

    [Fact]
    public void Profile_changes_nothing_else_in_a_plan()
    {
        var plan = SwarmKind.Default.Generate(2);
        var mixed = ProfileGenerator.Apply(plan, SwarmProfile.Mixed);

        Assert.NotEqual(plan, mixed);
        var unhedged = mixed.Scenario with { Node = mixed.Scenario.Node with { HedgeAfter = TimeSpan.Zero } };
        var expectations = mixed.Expectations with { RebuildsReplicas = false, KeepsUnsafeHints = false };
        var plain = unhedged with { Profile = ProtocolProfile.Plain, AssumedInputTime = TimeSpan.Zero };
        Assert.Equal(plan, new SwarmPlan(plain, expectations));
        Assert.Equal(plan, ProfileGenerator.Apply(plan, SwarmProfile.Plain));
    }

    [Slow]
    [Fact]
    public void Standard_runs_exercise_the_production_features_and_plain_runs_do_not()
    {
        string[] expected =
            ["bulk put", "clock sample", "digest match", "hedged read", "refused value", "send before commit"];

        Assert.Equal(expected, ObserveFeatures(SwarmProfile.Mixed, seeds: 40));
        Assert.Empty(ObserveFeatures(SwarmProfile.Plain, seeds: 5));
    }

    [Slow]
    [Fact]
    public void Standard_runs_make_a_replica_with_a_full_disk_relay_a_put()
    {
        var entries = Enumerable.Range(1, SwarmFixture.SeedCount)
            .SelectMany(seed => SwarmKind.Default.RunSeed((ulong)seed, SwarmProfile.Mixed).Log);

        // These runs roll back no disk, which is the only other reason to relay a request.
        Assert.Contains(entries, entry => entry.What is WorldEvent.MessageSent { Message: Message.ForwardedRequest put }
            && put.Operation.Entry != entry.Node);
    }

    [Slow]
    [Theory]
    [InlineData((int)ReserveLevel.Low)]
    [InlineData((int)ReserveLevel.Exhausted)]
    public void Production_runs_reach_each_threshold_of_the_disk_reserve(int number)
    {
        var level = (ReserveLevel)number;
        var logs = Enumerable.Range(1, 2000).Select(seed => (ulong)seed).Where(HasOnlyThisLevel)
            .Select(seed => SwarmKind.Default.RunSeed(seed, SwarmProfile.Production).Log);

        var isReached = logs.SelectMany(log => log)
            .Any(entry => level == ReserveLevel.Low ? RelaysPlainDelete(entry) : RefusesDeleteFromPeer(entry));

        Assert.True(isReached);

        bool HasOnlyThisLevel(ulong seed) => SwarmKind.Default.Generate(seed).Scenario.Timeline
            .Select(timed => timed.Action).OfType<FullDiskAction>().Select(full => full.Level).Distinct()
            .SequenceEqual([level]);
    }

    private static bool RelaysPlainDelete(LogEntry entry) =>
        entry.What is WorldEvent.MessageSent { Message: Message.ForwardedRequest forwarded }
        && forwarded.Request is ClientRequest.Delete { Options.OnlyIfUnchanged: false }
        && forwarded.Operation.Entry != entry.Node;

    // A refusal without an operation answers a hint, an exchange or a transfer.
    private static bool RefusesDeleteFromPeer(LogEntry entry) =>
        entry is { What: TraceEvent.WriteRefused { Operation: null } refused, Node: { } node }
        && refused.Reason == DiskReserveRules.DescribeRefusedDelete(node);

    private static bool IsProduction(ProtocolFeatures features) => features == ProtocolProfile.Production.Features;

    private static IEnumerable<ProtocolFeatures> DrawFeatures(SwarmKind kind, SwarmProfile profile, int count) =>
        Enumerable.Range(1, count).Select(seed => kind.CreatePlan((ulong)seed, profile).Scenario.Profile.Features);

    private static string[] ObserveFeatures(SwarmProfile profile, int seeds) =>
    [
        .. Enumerable.Range(1, seeds).Select(seed => SwarmKind.Default.RunSeed((ulong)seed, profile).Log)
            .SelectMany(log => log.Select(entry => NameFeature(entry, log)))
            .OfType<string>().Distinct().Order(StringComparer.Ordinal),
    ];

    private static string? NameFeature(LogEntry entry, IReadOnlyList<LogEntry> log) =>
        (entry.What as WorldEvent.MessageSent)?.Message switch
        {
            Message.OfOperation when entry.Cause > 0 && log[(int)entry.Cause - 1].What is WorldEvent.NodeCrashed =>
                "send before commit",
            Message.BulkPut => "bulk put",
            _ when entry is { What: TraceEvent.WriteRefused refused, Node: { } node }
                && refused.Reason == DiskReserveRules.DescribeRefusal(node) => "refused value",
            Message.ReplicaGetMatched => "digest match",
            Message.OfMembership gossip when gossip.SenderWallTime != Instant.Zero => "clock sample",
            _ when (entry.What as TraceEvent.ClientAnswered)?.Response is ClientResponse.Read read
                && read.Replicas.Contacted.Length < read.Replicas.Asked.Length => "hedged read",
            _ => null,
        };
}

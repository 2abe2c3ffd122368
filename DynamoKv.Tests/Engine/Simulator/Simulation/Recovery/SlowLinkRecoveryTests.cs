using DynamoKv.Engine.Simulation.Swarm;

namespace DynamoKv.Tests.Simulation.Recovery;

/// <summary>Tests that each kind of recovery fills a slow link without flooding it.</summary>
public sealed class SlowLinkRecoveryTests(ITestOutputHelper output)
{
    private static readonly string[] Kinds = Enum.GetNames<RecoveryKind>();

    public static MatrixTheoryData<string, int, int> Links => new(Kinds, [10, 50], [1_000, 8_000, 100_000]);

    public static MatrixTheoryData<string, int> LimitedRecoveries => new(Kinds, [8_000, 100_000]);

    public static TheoryData<string> AllKinds => [.. Kinds];

    [Theory]
    [MemberData(nameof(Links))]
    public void Recovery_fills_the_link_and_leaves_room_for_requests(string kind, int megabits, int valueBytes)
    {
        // The link carries the data in eight seconds, unless that would take too many rows for a quick test.
        var keyCount = Math.Min(megabits * 1_000_000 / valueBytes, 5_000);

        AssertTargets(Measure(kind, megabits, valueBytes, keyCount, seconds: 40));
    }

    [Theory]
    [InlineData(nameof(RecoveryKind.Rebuild), 16, 8_000, 3_000, 40)]
    [InlineData(nameof(RecoveryKind.Hints), 10, 8_000, 3_000, 50)]
    [InlineData(nameof(RecoveryKind.Join), 10, 100_000, 300, 50)]
    [InlineData(nameof(RecoveryKind.CatchUp), 10, 100_000, 200, 45)]
    public void A_longer_recovery_meets_the_same_targets(string kind, int megabits, int bytes, int keys, int seconds) =>
        AssertTargets(Measure(kind, megabits, bytes, keys, seconds));

    [Theory]
    [MemberData(nameof(AllKinds))]
    public void Recovery_finishes_on_a_very_slow_link(string kind) =>
        Assert.True(Measure(kind, megabits: 2, valueBytes: 8_000, keyCount: 600, seconds: 90).IsFinished);

    [Theory]
    [MemberData(nameof(AllKinds))]
    public void Recovery_finishes_if_one_value_takes_longer_than_every_timeout(string kind) =>
        Assert.True(Measure(kind, megabits: 2, valueBytes: 1_000_000, keyCount: 12, seconds: 300).IsFinished);

    [Theory]
    [InlineData(nameof(RecoveryKind.Hints), 8_000)]
    [InlineData(nameof(RecoveryKind.Hints), 100_000)]
    [InlineData(nameof(RecoveryKind.Join), 100_000)]
    public void Eight_senders_together_leave_room_for_requests(string kind, int valueBytes) =>
        AssertTargets(Measure(kind, megabits: 10, valueBytes, 40_000_000 / valueBytes, seconds: 60, nodeCount: 9));

    [Theory]
    [MemberData(nameof(LimitedRecoveries))]
    public void A_node_receives_recovery_at_its_rate_limit(string kind, int valueBytes)
    {
        // The limit is a tenth of the link's rate. A leave has three receivers, each with a limit of its own.
        var receivers = kind == nameof(RecoveryKind.Leave) ? 3 : 1;
        var result = Measure(kind, megabits: 40, valueBytes, 12_000_000 / valueBytes, seconds: 60, recoveryRate: 500_000);

        Assert.True(result is { IsFinished: true, BytesPerByte: <= 1.3, FailedShare: 0 }, result.ToString());
        Assert.InRange(result.RateShare / receivers, 0.06, 0.11);
    }

    private static void AssertTargets(SlowLinkRecovery.Result result) => Assert.True(
        result is { IsFinished: true, BytesPerByte: <= 1.3, RateShare: >= 0.7, FailedShare: < 0.01, Suspicions: 0 },
        result.ToString());

    private SlowLinkRecovery.Result Measure(
        string kind, int megabits, int valueBytes, int keyCount, int seconds, int? nodeCount = null,
        long? recoveryRate = null)
    {
        var result = SlowLinkRecovery.Measure(
            Enum.Parse<RecoveryKind>(kind), megabits, valueBytes, keyCount, TimeSpan.FromSeconds(seconds), nodeCount,
            recoveryRate);
        output.WriteLine($"{kind} at {megabits} Mbit/s, {keyCount} values of {valueBytes} bytes: {result}");
        return result;
    }
}

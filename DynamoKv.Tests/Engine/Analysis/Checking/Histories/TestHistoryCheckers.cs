// Provides an instance of each history checker, configured for the tests.
using DynamoKv.Engine.Checking.Histories;
using DynamoKv.Engine.Checking.Histories.Accounting;
using DynamoKv.Engine.Checking.Histories.Registers;
using DynamoKv.Engine.Checking.Histories.Service;
using DynamoKv.Engine.Checking.Histories.Sessions;
using Latency = DynamoKv.Engine.Checking.Histories.Service.Latency;

namespace DynamoKv.Tests.Checking.Histories;

internal static class TestHistoryCheckers
{
    public static ImmutableArray<HistoryChecker> All { get; } =
    [
        new LinearizableRegister(),
        new ZonedRegister(),
        new RegularRegister(),
        new Staleness(),
        new SessionChecker(SessionGuarantee.ReadYourWrites),
        new SessionChecker(SessionGuarantee.MonotonicReads),
        new SessionChecker(SessionGuarantee.MonotonicWrites),
        new SessionChecker(SessionGuarantee.WritesFollowReads),
        new LostWrites(),
        new Resurrection(),
        new FalseSiblings(),
        new SetAccounting(),
        new Availability { MinShare = 0.5 },
        new Timeliness { Share = 0.5, Max = TimeSpan.FromMilliseconds(100) },
        new Latency { Share = 0.5, Max = TimeSpan.FromMilliseconds(100) },
    ];
}

// Tests how the faults that members report become events in the cluster log.
using DynamoKv.Web.Live.Faults;
using static DynamoKv.Tests.Live.LiveClusterHarness;

namespace DynamoKv.Tests.Live;

public sealed class ClusterFaultTrackerTests
{
    private static readonly DateTimeOffset ExpiresAt = new(2026, 1, 2, 3, 4, 5, TimeSpan.Zero);
    private static readonly InjectedFault SlowDiskFault = new("slow", "a slow disk", ExpiresAt);
    private readonly ClusterFaultTracker _tracker = new();

    [Fact]
    public void A_fault_stays_active_while_any_member_reports_it()
    {
        var injected = Assert.IsType<WorldEvent.FaultInjected>(Assert.Single(_tracker.ApplyReport(N1, [SlowDiskFault])));
        Assert.Equal("a slow disk, until 03:04:05 UTC", injected.Description);
        Assert.Empty(_tracker.ApplyReport(N2, [SlowDiskFault]));
        Assert.Equal([N1, N2], _tracker.GetAffectedMembers("slow"));
        Assert.Empty(_tracker.ApplyReport(N1, []));
        Assert.Equal(new WorldEvent.FaultHealed("slow"), Assert.Single(_tracker.ApplyReport(N2, [])));
        Assert.Empty(_tracker.GetAffectedMembers("slow"));
    }

    [Fact]
    public void A_fault_on_an_unreachable_member_stays_active_until_it_expires()
    {
        _tracker.ApplyReport(N1, [SlowDiskFault]);
        Assert.Empty(_tracker.ExpireFaults(N1, ExpiresAt.AddSeconds(-1)));
        Assert.Empty(_tracker.ExpireFaults(N2, ExpiresAt));
        Assert.Equal(new WorldEvent.FaultHealed("slow"), Assert.Single(_tracker.ExpireFaults(N1, ExpiresAt)));
    }

    [Fact]
    public void Removing_a_member_heals_its_faults()
    {
        _tracker.ApplyReport(N1, [SlowDiskFault]);
        Assert.Equal(new WorldEvent.FaultHealed("slow"), Assert.Single(_tracker.RemoveMember(N1)));
    }
}

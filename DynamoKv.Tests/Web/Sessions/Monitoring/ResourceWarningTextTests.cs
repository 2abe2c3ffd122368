using DynamoKv.Web.Sessions.Monitoring;
using static DynamoKv.Tests.Sessions.Monitoring.NodeSnapshotFactory;

namespace DynamoKv.Tests.Sessions.Monitoring;

/// <summary>Tests that the status advises adding members only while a node can join.</summary>
public sealed class ResourceWarningTextTests
{
    private const string Warning = "The member's own warning.";

    [Theory]
    [InlineData(false, true, "you can also add members")]
    [InlineData(false, false, null)]
    [InlineData(true, true, null)]
    [InlineData(false, null, null)]
    [InlineData(true, null, null)]
    public void Advice_depends_on_the_change_in_progress(bool isChanging, bool? isLow, string? advice)
    {
        var status = CreateSnapshot() with { ResourceWarnings = [Warning] };
        var placement = status.Placement! with { Next = isChanging ? status.Placement!.Current : null };
        var usage = isLow is { } low ? new DiskUsage(0, 0, 0, 0, low) : null;

        var lines = ResourceWarningText.Describe([status with { Placement = placement }], _ => usage);

        Assert.Equal(Warning, lines[0]);
        Assert.Equal(advice is null ? 1 : 2, lines.Count);
        Assert.Contains(advice ?? Warning, lines[^1], StringComparison.Ordinal);
    }
}

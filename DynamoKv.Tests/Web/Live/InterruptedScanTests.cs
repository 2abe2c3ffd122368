using System.IO.Pipelines;
using DynamoKv.Engine.Hosting;
using DynamoKv.Engine.Storage.Backup;
using DynamoKv.Web.Api.ImportExport;
using DynamoKv.Web.Sessions.Queries;
using Microsoft.AspNetCore.Http;
using Microsoft.Extensions.DependencyInjection;
using static DynamoKv.Tests.Live.LiveClusterHarness;

namespace DynamoKv.Tests.Live;

/// <summary>Tests backups and exports whose cluster changes or becomes busy after they have started.</summary>
public sealed class InterruptedScanTests : IAsyncDisposable
{
    private readonly LiveClusterHarness _cluster = new();

    public ValueTask DisposeAsync() => _cluster.DisposeAsync();

    [Theory]
    [InlineData(true)]
    [SlowData(false)]
    public async Task A_backup_records_a_change_that_finishes_after_its_header(bool changes)
    {
        await WaitForMembersAsync();
        var pipe = new Pipe(new PipeOptions(pauseWriterThreshold: 1, resumeWriterThreshold: 1));
        var http = new DefaultHttpContext { Response = { Body = pipe.Writer.AsStream() } };
        var backup = new BackupStreamResult(_cluster.GetHost(N1), TimeProvider.System, null).ExecuteAsync(http);

        // The writer waits until the header is examined.
        var header = await pipe.Reader.ReadAsync(TestContext.Current.CancellationToken);
        await (changes ? RemoveMemberAsync() : Task.CompletedTask);
        pipe.Reader.AdvanceTo(header.Buffer.Start);
        using var text = new StreamReader(pipe.Reader.AsStream());
        var reading = text.ReadToEndAsync(TestContext.Current.CancellationToken);
        await WithTimeout(backup);
        await pipe.Writer.CompleteAsync();

        var reader = new BackupReader(N1);
        Assert.Empty(reader.ReadRows((await reading).TrimEnd().Split('\n')));
        Assert.Equal(changes, reader.HasRingChanged);
    }

    [Slow]
    [Fact]
    public async Task An_export_fails_if_a_change_finishes_before_its_end()
    {
        var export = await StartExportAsync();
        await RemoveMemberAsync();

        var error = await Assert.ThrowsAsync<NodeUnresponsiveException>(
            () => export.ExecuteAsync(CreateContext()));

        Assert.Contains("keys that it moved", error.Message, StringComparison.Ordinal);
    }

    [Fact]
    public async Task An_export_fails_if_too_few_members_confirm_that_they_skipped_no_rows()
    {
        var export = await StartExportAsync();
        BecomeBusyAfterOneRequest(N2);
        BecomeBusyAfterOneRequest(N3);

        await Assert.ThrowsAsync<NodeUnresponsiveException>(() => export.ExecuteAsync(CreateContext()));
    }

    [Fact]
    public async Task An_export_tolerates_one_member_that_becomes_busy()
    {
        var export = await StartExportAsync();
        var http = CreateContext();
        BecomeBusyAfterOneRequest(N3);

        await export.ExecuteAsync(http);

        Assert.Equal("2 of 3", http.Response.Headers[ExportStreamResult.CoverageHeader]);
    }

    private static DefaultHttpContext CreateContext() =>
        new() { RequestServices = new ServiceCollection().BuildServiceProvider() };

    private void BecomeBusyAfterOneRequest(NodeId node)
    {
        var count = 0;
        _cluster.Network.DelayRpcs(
            node, () => ++count == 1 ? Task.CompletedTask : Task.FromException(new NodeBusyException("Busy.")));
    }

    private async Task<ExportStreamResult> StartExportAsync() =>
        new(_cluster[N1], await ClusterScan.StartAsync(
            _cluster[N1], (await WaitForMembersAsync()).Head, TestContext.Current.CancellationToken));

    private Task<SessionTick> WaitForMembersAsync() => _cluster.WaitUntilAsync(N1, tick =>
        tick.Head.Nodes.Keys.Count(node => _cluster[N1].GetNodeStatus(node) is { IsRebuilding: false }) == 3);

    private async Task RemoveMemberAsync()
    {
        await _cluster[N1].SendCommandAsync(N1, new NodeCommand.StageLeave(default, N3), CancellationToken.None);
        await _cluster[N1].SendCommandAsync(N1, new NodeCommand.CommitPlan(default), CancellationToken.None);

        // The session shows the newest ring of any member, which can be ahead of the node that writes the backup.
        await _cluster.WaitUntilAsync(
            N1, _ => !_cluster[N1].Ring.HasMember(N3) && !_cluster.GetHost(N1).Ring.HasMember(N3));
    }
}

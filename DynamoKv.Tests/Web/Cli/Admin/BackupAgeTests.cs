// Tests that a node counts a backup only after the command has saved it.
using System.Net;
using DynamoKv.Web.Api.ImportExport;
using DynamoKv.Web.Cli.Admin;
using DynamoKv.Web.Cli.Admin.Backups;
using DynamoKv.Web.Hosting.Telemetry;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.Cli.Admin;

public sealed class BackupAgeTests(AdminCommandFixture fixture) : IClassFixture<AdminCommandFixture>
{
    private readonly string _path = Path.Combine(fixture.Folder.Path, Path.GetRandomFileName());

    private DateTimeOffset? LastBackup => fixture.Services.GetRequiredService<LastBackupTracker>().LastBackupTime;

    [Theory]
    [InlineData(true)]
    [InlineData(false, "--partial")]
    [InlineData(true, "--all")]
    public async Task A_saved_backup_counts_unless_it_is_partial(bool counts, params string[] options)
    {
        var before = LastBackup;

        Assert.Equal(0, (await fixture.RunAsAdminAsync(["backup", "--out", _path, .. options])).Code);

        Assert.Equal(counts, LastBackup != before);
    }

    [Fact]
    public async Task A_backup_to_a_full_disk_fails_and_does_not_count()
    {
        Requires.Device("/dev/full");
        var before = LastBackup;

        var (code, _, errors) = await fixture.RunAsAdminAsync("backup", "--out", "/dev/full");

        Assert.Equal((1, before), (code, LastBackup));
        Assert.Matches("^Could not write to /dev/full: .*Free up space", errors);
    }

    [Fact]
    public async Task A_cluster_backup_without_a_manifest_does_not_count()
    {
        Directory.CreateDirectory(Path.Combine(_path, BackupManifest.FileName));
        var before = LastBackup;

        var (code, _, errors) = await fixture.RunAsAdminAsync("backup", "--all", "--out", _path);

        Assert.Equal((1, before), (code, LastBackup));
        Assert.Contains("Could not write to", errors, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_download_without_the_header_counts_when_it_is_sent()
    {
        using var client = new AdminClient(fixture.Url, AdminCommandFixture.AdminToken);
        var before = LastBackup;

        using var response = await client.GetStreamingAsync("/api/v1/backup");
        await response.Content.LoadIntoBufferAsync(TestContext.Current.CancellationToken);

        Assert.NotEqual(before, LastBackup);
        Assert.Null(BackupConfirmation.From(client, response));
    }

    [Fact]
    public async Task An_invalid_header_is_rejected()
    {
        using var client = new AdminClient(fixture.Url, AdminCommandFixture.AdminToken);

        var error = await Assert.ThrowsAsync<RequestRejectedException>(() =>
            client.GetStreamingAsync("/api/v1/backup", (BackupConfirmationHeader.Name, "yes")));

        Assert.Equal(HttpStatusCode.BadRequest, error.Status);
    }

    [Fact]
    public async Task A_confirmation_that_reaches_another_node_is_only_a_warning()
    {
        using var client = new AdminClient(fixture.Url, AdminCommandFixture.AdminToken);
        await using var errors = new StringWriter();
        var call = new AdminCommandContext(client, [], new Dictionary<string, string>(), TextWriter.Null, errors);
        var before = LastBackup;

        await new BackupConfirmation(fixture.Url, "node-2").SendAsync(call);

        Assert.Equal(before, LastBackup);
        Assert.Matches("node-2 did not record it.*This node is node-1", errors.ToString());
    }
}

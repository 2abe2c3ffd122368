using DynamoKv.Engine.Hosting;
using DynamoKv.Engine.Storage.Backup;
using DynamoKv.Tests.Hosting;
using DynamoKv.Tests.Hosting.Startup;

namespace DynamoKv.Tests.Cli.Admin;

/// <summary>Tests that 'restore' checks which cluster an export is from.</summary>
[Slow]
public sealed class ExportIdentityTests(AdminCommandFixture production) : IClassFixture<AdminCommandFixture>
{
    [Fact]
    public async Task Only_another_clusters_export_needs_an_option()
    {
        await production.Host.PutAsync("cart", "real");
        await using var staging = new NodeServers();
        await staging.StartClusterAsync("a", [0, 1, 2]);
        await staging.SucceedAsync(0, "PUT", "data/cart");
        await Eventually.AssertAsync(
            () => staging.Get<INodeHost>(0).LookAsync(
                node => BackupOrigin.FromNode(node).Cluster is not null, CancellationToken.None),
            "the cluster has an identity");
        var (file, url) = (staging.Folder("staging.ndjson"), staging.Url(0));
        await AdminCommandFixture.RunAsync(null, "backup", "--export", "--out", file, "--url", url);
        string[] restore = ["restore", "--file", file, "--overwrite"];

        var merge = await production.RunAsAdminAsync("restore", "--file", file);
        var overwrite = await production.RunAsAdminAsync(restore);
        Assert.Equal(["real"], await production.Host.GetValuesAsync("cart"));
        var accepted = await production.RunAsAdminAsync([.. restore, "--accept-other-cluster"]);
        var own = await AdminCommandFixture.RunAsync(null, [.. restore, "--url", url]);

        Assert.Equal((1, 1, 0, 0), (merge.Code, overwrite.Code, accepted.Code, own.Code));
        Assert.Matches("^The export is from cluster [0-9a-f]{16}, .*--accept-other-cluster", merge.Errors);
        Assert.Equal(["milk"], await production.Host.GetValuesAsync("cart"));
    }
}

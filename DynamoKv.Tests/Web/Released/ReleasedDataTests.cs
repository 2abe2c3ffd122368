using System.Text.Json.Nodes;
using DynamoKv.Engine.Hosting;
using DynamoKv.Engine.Hosting.Members;
using DynamoKv.Engine.Storage.Sqlite;
using DynamoKv.Tests.Cli.Admin;
using DynamoKv.Tests.Hosting;
using DynamoKv.Tests.Storage;
using DynamoKv.Tests.Storage.Released;
using static DynamoKv.Tests.Hosting.NodeHostHelpers;
using Key = DynamoKv.Engine.Primitives.Key;

namespace DynamoKv.Tests.Released;

/// <summary>Opens replica databases, backups and exports written by released versions.</summary>
public sealed class ReleasedDataTests : IDisposable
{
    /// <summary>The address at which 0.13.0 ran <c>node-1</c>.</summary>
    private const string ReleasedAddress = "http://127.0.0.1:21338";

    private static readonly string LargeValue = string.Concat(Enumerable.Repeat("0123456789", 10_000));

    private readonly TemporaryFolder _folder = new();

    public static TheoryData<string> Databases => ReleasedFiles.GetCommitsWithFile("replica.db");

    public static TheoryData<string> GivenUpDatabases => ReleasedFiles.GetCommitsWithFile("given-up.db");

    public static TheoryData<string> ImportedDatabases => ReleasedFiles.GetCommitsWithFile("imported.db");

    public static TheoryData<string> Backups => ReleasedFiles.GetCommitsWithFile("backup");

    public static TheoryData<string> Exports => ReleasedFiles.GetTieredCommitsWithFile("export");

    public void Dispose() => _folder.Dispose();

    [Theory]
    [MemberData(nameof(Databases))]
    public async Task Opens_a_database_written_by_a_released_version(string commit)
    {
        ReleasedFiles.Unpack(commit, "replica.db", Path.Combine(_folder.Path, "node-1"));

        using var disks = new SqliteStoreFactory(_folder.Path);
        using var host = CreateHost(disks, FastOptions with { Quorum = new Quorum(3, 2, 2) }, NodeHostOptions.Default);
        await WithTimeout(host.StartAsync(new InProcessNetwork().Connect(host)));
        var (rows, snapshot) = await WithTimeout(host.LookAsync(node => (node.Disk.Scan(null, 100), node.Snapshot()), CancellationToken.None));

        AssertValues(commit, key => GetSortedValues(rows.Single(row => row.Key == Key.Of(key)).Value));
        Assert.False(rows.Single(row => row.Key == Key.Of("gone")).Value.HasLiveValue);
        Assert.Equal(["node-1", "node-2", "node-3"], snapshot.Placement!.Current.Members.Select(member => member.Id.Value));
        Assert.Equal(new Quorum(3, 2, 2), snapshot.Placement.Quorum);
        await WithTimeout(host.StopAsync());
    }

    [Fact]
    public void Reads_the_disk_registry_written_by_a_released_version()
    {
        ReleasedFiles.Unpack("07a3cacb", "replica.db", Path.Combine(_folder.Path, "node-1"));
        using var disks = new SqliteStoreFactory(_folder.Path);
        using var store = disks.Open(Node1);

        var registry = DiskRegistry.Decode(store.ReadMetadata("history"));

        Assert.NotEqual(0UL, registry.ClusterId);
        Assert.Equal(["node-1", "node-2", "node-3"], registry.Disks.Select(disk => disk.Node.Value));
    }

    [Fact]
    public void Reads_the_disk_revisions_and_the_reap_horizon_written_by_a_released_version()
    {
        ReleasedFiles.Unpack("aeede2c9", "replica.db", Path.Combine(_folder.Path, "node-1"));
        using var disks = new SqliteStoreFactory(_folder.Path);
        using var store = disks.Open(Node1);

        var registry = DiskRegistry.Decode(store.ReadMetadata("history"));
        var horizon = ReapHorizon.Decode(store.ReadMetadata("reaping/horizon"));

        Assert.Equal([5_242_881L, 4_194_305L, 4_194_305L], registry.Disks.Select(disk => disk.Revision));

        // The node wrote this key right after the delete that the cluster reaped.
        var next = Assert.Single(store.Read(Key.Of("key-0")).Versions.Siblings).Dot;
        Assert.True(horizon.MayHaveReaped(new Dot(next.Actor, next.Counter - 1)));
        Assert.False(horizon.MayHaveReaped(next));
    }

    [Theory]
    [MemberData(nameof(GivenUpDatabases))]
    public async Task Reads_the_given_up_members_written_by_a_released_version(string commit)
    {
        var folder = Path.Combine(_folder.Path, "node-1");
        File.Move(ReleasedFiles.Unpack(commit, "given-up.db", folder), Path.Combine(folder, "replica.db"));

        using var disks = new SqliteStoreFactory(_folder.Path);
        using var host = CreateHost(disks, FastOptions with { Quorum = new Quorum(3, 2, 2) }, NodeHostOptions.Default);
        await WithTimeout(host.StartAsync(new InProcessNetwork().Connect(host)));
        var wait = await WithTimeout(host.LookAsync(node => node.Snapshot().Membership.Wait, CancellationToken.None));

        Assert.NotNull(wait);
        Assert.Equal(["node-3"], wait.Forgotten.Select(node => node.Value));
        Assert.Equal(["node-3", "node-4"], wait.HintsGivenUp.Select(node => node.Value));
        await WithTimeout(host.StopAsync());
    }

    [Theory]
    [InlineData("dc5180256")]
    [InlineData("d2f2eac4c")]
    public async Task Reads_the_plan_written_by_a_released_version(string commit)
    {
        ReleasedFiles.Unpack(commit, "replica.db", Path.Combine(_folder.Path, "node-1"));

        using var disks = new SqliteStoreFactory(_folder.Path);
        using var host = CreateHost(disks, FastOptions with { Quorum = new Quorum(3, 2, 2) }, NodeHostOptions.Default);
        await WithTimeout(host.StartAsync(new InProcessNetwork().Connect(host)));
        var plan = await WithTimeout(host.LookAsync(node => node.Snapshot().Membership.Plan, CancellationToken.None));

        Assert.NotNull(plan);
        Assert.Equal(["node-4"], plan.Joining.Select(node => node.Value));
        Assert.Equal(new Quorum(3, 1, 3), plan.Quorum);
        await WithTimeout(host.StopAsync());
    }

    // The first start is in microseconds. The stored boundary is 1,024 times as large.
    [Theory]
    [InlineData("9576bd0d8", 1_798_980_485_873_411)]
    [InlineData("d2f2eac4c", 1_799_535_865_589_118)]
    public async Task Resumes_the_new_disk_exemption_written_by_a_released_version(string commit, long firstStart)
    {
        var folder = Path.Combine(_folder.Path, "node-1");
        File.Move(ReleasedFiles.Unpack(commit, "new-disk.db", folder), Path.Combine(folder, "replica.db"));

        using var disks = new SqliteStoreFactory(_folder.Path);
        using var host = CreateHost(disks, FastOptions with { Quorum = new Quorum(3, 2, 2) }, NodeHostOptions.Default);
        await WithTimeout(host.StartAsync(new InProcessNetwork().Connect(host)));
        Task<bool> IsDiskNewerThanAsync(long time) => WithTimeout(
            host.LookAsync(node => node.DiskRegistry.IsDiskNewerThan(new Instant(time)), CancellationToken.None));

        // A node that missed the stored exemption would begin a new one at the current time.
        Assert.True(await IsDiskNewerThanAsync(firstStart - 1));
        Assert.False(await IsDiskNewerThanAsync(firstStart));
        await WithTimeout(host.StopAsync());
    }

    [Fact]
    public void A_database_of_a_released_version_needs_the_move_option_only_at_another_address()
    {
        ReleasedFiles.Unpack("d2f2eac4c", "replica.db", Path.Combine(_folder.Path, "node-1"));
        using var disks = new SqliteStoreFactory(_folder.Path);
        using var store = disks.Open(Node1);
        void Start(string address) => new MoveGuard(address, IsMoveAllowed: false)
            .ApplyTo(store, NodeHostOptions.Default with { Address = address });

        Start(ReleasedAddress);
        var refusal = Assert.Throws<StoreRefusedException>(() => Start("http://127.0.0.1:8081"));

        Assert.Contains(ReleasedAddress, refusal.Message, StringComparison.Ordinal);
    }

    [Theory]
    [MemberData(nameof(ImportedDatabases))]
    public void Reads_the_origins_of_the_values_that_a_released_version_imported(string commit)
    {
        var folder = Path.Combine(_folder.Path, "node-1");
        File.Move(ReleasedFiles.Unpack(commit, "imported.db", folder), Path.Combine(folder, "replica.db"));
        ReleasedFiles.Unpack(commit, "replica.db", Path.Combine(_folder.Path, "source", "node-1"));
        using var disks = new SqliteStoreFactory(_folder.Path);
        using var sourceDisks = new SqliteStoreFactory(Path.Combine(_folder.Path, "source"));
        using var store = disks.Open(Node1);
        using var source = sourceDisks.Open(Node1);

        AssertValues(commit, key => GetSortedValues(store.Read(Key.Of(key)).Versions));
        Assert.All(store.Scan(null, 100), row => Assert.All(row.Value.Siblings, copy =>
        {
            var (originals, origin) = (source.Read(row.Key).Versions.Siblings, ImportOrigin.Read(copy));
            Assert.Equal(originals.Single(one => one.ValueAsText() == copy.ValueAsText()).Dot, origin?.Dot);
            Assert.True(origin?.FollowsSource);
        }));
    }

    [Fact]
    public void Accepts_a_context_from_a_released_version_only_for_its_key()
    {
        const string CartContext = "AQZub2RlLTECBm5vZGUtMarTqOWsNA9rVjOHEw";
        ReleasedFiles.Unpack("aeede2c9", "replica.db", Path.Combine(_folder.Path, "node-1"));
        using var disks = new SqliteStoreFactory(_folder.Path);
        using var store = disks.Open(Node1);

        Assert.True(CausalContext.TryDecodeFor(Key.Of("cart"), CartContext, out var context, out _));
        Assert.Equal(store.Read(Key.Of("cart")).Versions.Context, context.Clock);
        Assert.False(CausalContext.TryDecodeFor(Key.Of("key-0"), CartContext, out _, out _));
    }

    [Theory]
    [MemberData(nameof(Backups))]
    public async Task Restores_a_backup_written_by_a_released_version(string commit)
    {
        var file = ReleasedFiles.Unpack(commit, "backup", _folder.Path);
        var data = Path.Combine(_folder.Path, "data");

        var restored = await AdminCommandFixture.RunAsync(null, "restore", "--file", file, "--id", "node-1", "--data", data, "--deleted-keys-may-return");

        Assert.True(restored.Code == 0, restored.Errors);
        using var disks = new SqliteStoreFactory(data);
        using var store = disks.Open(Node1);
        AssertValues(commit, key => GetSortedValues(store.Read(Key.Of(key)).Versions));
        Assert.False(store.Read(Key.Of("gone")).Versions.HasLiveValue);
        Assert.Single(store.Read(Key.Of("gone")).Versions.Siblings);
    }

    [Theory]
    [MemberData(nameof(Exports))]
    public Task Imports_an_export_written_by_a_released_version(string commit) =>
        AssertImportAsync(commit, "export", "--accept-other-cluster");

    [Slow]
    [Fact]
    public Task Imports_an_export_that_names_no_cluster_without_a_confirmation() =>
        AssertImportAsync("40f31f2e5", "export");

    [Slow]
    [Theory]
    [MemberData(nameof(Backups))]
    public Task Imports_a_backup_written_by_a_released_version(string commit) =>
        AssertImportAsync(commit, "backup", "--partial", "--accept-other-cluster");

    private async Task AssertImportAsync(string commit, string kind, params string[] options)
    {
        var file = ReleasedFiles.Unpack(commit, kind, _folder.Path);
        await using var node = new AdminCommandFixture();
        await node.InitializeAsync();

        var imported = await node.RunAsAdminAsync(["restore", "--file", file, "--overwrite", .. options]);

        Assert.True(imported.Code == 0, imported.Errors);
        var rows = await WithTimeout(node.Host.LookAsync(replica => replica.Disk.Scan(null, 100), CancellationToken.None));
        AssertValues(commit, key => GetSortedValues(rows.Single(row => row.Key == Key.Of(key)).Value));
        Assert.DoesNotContain(rows, row => row.Key == Key.Of("gone"));
    }

    [Fact]
    public async Task Refuses_to_overwrite_another_cluster_than_the_one_that_a_released_export_names()
    {
        var header = File.ReadLines(ReleasedFiles.Unpack("d2f2eac4c", "backup", _folder.Path)).First();
        var cluster = (string?)JsonNode.Parse(header)!["cluster"];
        var file = ReleasedFiles.Unpack("d2f2eac4c", "export", _folder.Path);
        await using var node = new AdminCommandFixture();
        await node.InitializeAsync();

        var refused = await node.RunAsAdminAsync("restore", "--file", file, "--overwrite");

        Assert.Equal(1, refused.Code);
        Assert.Contains($"from cluster {cluster},", refused.Errors, StringComparison.Ordinal);
        Assert.Equal(["milk"], await node.Host.GetValuesAsync("cart"));
    }

    [Theory]
    [InlineData("334a494a")]
    [InlineData("d2f2eac4c")]
    public async Task Detects_truncation_from_the_line_positions_written_by_a_released_version(string commit)
    {
        var file = ReleasedFiles.Unpack(commit, "export", _folder.Path);
        var truncatedFile = Path.Combine(_folder.Path, "truncated");
        await File.WriteAllLinesAsync(
            truncatedFile, File.ReadLines(file).SkipLast(1), TestContext.Current.CancellationToken);

        var whole = await AdminCommandFixture.RunAsync(null, "backup", "--check", file);
        var truncated = await AdminCommandFixture.RunAsync(null, "backup", "--check", truncatedFile);

        Assert.Equal((0, "", 1), (whole.Code, whole.Errors, truncated.Code));
        Assert.Contains("after line 11", truncated.Errors, StringComparison.Ordinal);
    }

    private static IEnumerable<string?> GetSortedValues(SiblingSet versions) =>
        versions.Siblings.Select(sibling => sibling.ValueAsText()).Order(StringComparer.Ordinal);

    private static void AssertValues(string commit, Func<string, IEnumerable<string?>> getValues)
    {
        Assert.All(Enumerable.Range(0, 10), number => Assert.Equal([$"value-{number}"], getValues($"key-{number}")));
        Assert.Equal(["bread", "tea"], getValues("cart"));
        // The data from this commit has no large value. Schema version 5 stores large values in a separate table.
        if (commit != "ada8de1")
        {
            Assert.Equal([LargeValue], getValues("large"));
        }
    }
}

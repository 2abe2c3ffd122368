using System.Diagnostics;
using DynamoKv.Benchmarks.Processes;
using DynamoKv.Engine.Storage.Files;
using DynamoKv.Engine.Storage.Sqlite;
using DynamoKv.Tests.Storage;

namespace DynamoKv.Tests.Processes;

/// <summary>Kills a node, and opens only the bytes and directory entries that the node had synced.</summary>
[Collection(ProcessCollection.Name)]
public sealed class PowerCutTests : IDisposable
{
    private const int WriteCount = 100;

    private readonly TemporaryFolder _folder = new();

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData("full", WriteCount, WriteCount)]
    [InlineData("normal", 0, WriteCount - 1)] // The control shows that the test can detect a loss.
    public async Task Only_full_durability_keeps_every_write_in_a_new_folder(string durability, int min, int max)
    {
        Requires.Linux("LD_PRELOAD");
        var (library, cancellation) = (Path.Combine(_folder.Path, "record_fsync.so"), TestContext.Current.CancellationToken);
        using var compiler = Process.Start(
            Requires.Program("cc"), ["-shared", "-fPIC", "-o", library, Repository.GetPath("DynamoKv.Tests/EndToEnd/Processes/record_fsync.c")]);
        await compiler.WaitForExitAsync(cancellation);
        using var cluster = RealCluster.Create(1, Path.Combine(Folder("disk"), "new", "data"), $"--durability={durability}");
        var node = cluster.Nodes[0];
        (node.EnvironmentVariables["LD_PRELOAD"], node.EnvironmentVariables["SYNCED"]) = (library, Folder("synced"));
        await node.StartAsync();
        using var http = new HttpClient();
        for (var number = 0; number < WriteCount; number++)
        {
            using var value = new StringContent("milk");
            using var response = await http.PutAsync(new Uri(node.ClientAddress, $"/api/v1/data/{number}"), value, cancellation);
            response.EnsureSuccessStatusCode();
        }

        await node.KillAsync();
        CopySynced(Folder("disk"), Folder("after"));

        using var stores = new SqliteStoreFactory(Path.Combine(Folder("after"), "new", "data"));
        Assert.InRange(stores.Open(new NodeId(node.Id)).Scan(null, 2 * WriteCount).Count, min, max);
    }

    private string Folder(string name) => Directory.CreateDirectory(Path.Combine(_folder.Path, name)).FullName;

    private void CopySynced(string source, string target)
    {
        var record = Path.Combine(Folder("synced"), $"{new FileIdentity(source).Inode}");
        if (File.Exists(source))
        {
            File.WriteAllBytes(target, File.Exists(record) ? File.ReadAllBytes(record) : []);
            return;
        }

        Directory.CreateDirectory(target);
        foreach (var entry in new DirectoryInfo(source).GetFileSystemInfos().Where(one => File.Exists($"{record}-{one.Name}")))
        {
            CopySynced(entry.FullName, Path.Combine(target, entry.Name));
        }
    }
}

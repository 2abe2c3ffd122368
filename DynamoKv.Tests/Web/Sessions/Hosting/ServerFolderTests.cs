// Tests how per-server data folders are allocated and cleaned up.
using DynamoKv.Web.Sessions.Hosting;

namespace DynamoKv.Tests.Sessions.Hosting;

public sealed class ServerFolderTests : IDisposable
{
    private readonly string _root = Directory.CreateTempSubdirectory("dynamokv-").FullName;

    [Fact]
    public void Two_servers_never_share_a_folder()
    {
        using var one = ServerFolder.Acquire(_root);
        using var other = ServerFolder.Acquire(_root);

        Assert.NotEqual(one.Path, other.Path);
        Assert.True(Directory.Exists(one.Path) && Directory.Exists(other.Path));
    }

    [Fact]
    public void Only_one_server_at_a_time_holds_the_main_lock()
    {
        var one = ServerFolder.Acquire(_root);
        using var other = ServerFolder.Acquire(_root);
        Assert.Equal((true, false), (one.HoldsMainLock, other.HoldsMainLock));

        one.Dispose();

        using var next = ServerFolder.Acquire(_root);
        Assert.True(next.HoldsMainLock);
    }

    [Fact]
    public void Graceful_shutdown_deletes_the_server_folder()
    {
        var folder = ServerFolder.Acquire(_root);
        File.WriteAllText(Path.Combine(folder.Path, "replica.db"), "rows");

        folder.Dispose();

        Assert.Empty(Directory.EnumerateFileSystemEntries(_root));
    }

    [Fact]
    public void Folder_of_a_killed_server_is_removed_at_the_next_start()
    {
        var staleFolder = Directory.CreateDirectory(Path.Combine(_root, $"server-{Guid.Empty:N}")).FullName;
        File.WriteAllText(Path.Combine(staleFolder, "replica.db"), "rows");
        File.WriteAllText(staleFolder + ".lock", "");

        using var next = ServerFolder.Acquire(_root);

        Assert.False(Directory.Exists(staleFolder));
        Assert.False(File.Exists(staleFolder + ".lock"));
    }

    [Theory]
    [InlineData("server-00000000000000000000000000000000", "other.lock")]
    [InlineData("server-mine", "server-mine.lock")]
    public void Cleanup_ignores_folders_that_no_server_created(string name, string lockFile)
    {
        var foreign = Directory.CreateDirectory(Path.Combine(_root, name)).FullName;
        File.WriteAllText(Path.Combine(_root, lockFile), "");

        using var next = ServerFolder.Acquire(_root);

        Assert.True(Directory.Exists(foreign));
    }

    public void Dispose() => Directory.Delete(_root, recursive: true);
}

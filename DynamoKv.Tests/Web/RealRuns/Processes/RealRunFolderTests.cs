using DynamoKv.Web.RealRuns.Processes;

namespace DynamoKv.Tests.RealRuns.Processes;

/// <summary>Tests which temporary folders of earlier runs a new run deletes.</summary>
public sealed class RealRunFolderTests : IDisposable
{
    private const int UnusedProcessId = int.MaxValue - 3;

    private readonly FakeScenarioMachine _machine = new();

    public void Dispose() => _machine.Dispose();

    [Fact]
    public void Deletes_only_the_folders_of_runs_that_have_died()
    {
        using var running = RealRunFolder.Create(_machine.Parts, "");
        CreateFolder(RealRunFolder.Prefix + "killed", $"{UnusedProcessId}");
        var unlocked = CreateFolder(RealRunFolder.Prefix + "unlocked", $"{Environment.ProcessId}");
        var starting = CreateFolder(RealRunFolder.Prefix + "starting", "");
        var unrelated = CreateFolder("unrelated", $"{UnusedProcessId}");
        var unowned = Directory.CreateDirectory(Path.Combine(_machine.Folder, RealRunFolder.Prefix + "notes")).FullName;

        RealRunFolder.Create(_machine.Parts, "").Dispose();

        Assert.Equivalent(
            new[] { running.FullPath, unlocked, starting, unrelated, unowned },
            Directory.GetDirectories(_machine.Folder), strict: true);
    }

    [Fact]
    public void Is_private_to_the_user()
    {
        Requires.Unix("file modes");
        using var folder = RealRunFolder.Create(_machine.Parts, "");

        Assert.Equal(
            UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute,
            new DirectoryInfo(folder.FullPath).UnixFileMode);
    }

    private string CreateFolder(string name, string owner)
    {
        var path = Directory.CreateDirectory(Path.Combine(_machine.Folder, name)).FullName;
        File.WriteAllText(Path.Combine(path, RealRunFolder.OwnerFileName), owner);
        return path;
    }
}

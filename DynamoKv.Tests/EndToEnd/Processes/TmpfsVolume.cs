using System.Diagnostics;

namespace DynamoKv.Tests.Processes;

/// <summary>A small volume that is mounted until it is disposed. See <see cref="Requires.TmpfsMounts"/>.</summary>
internal sealed class TmpfsVolume : IDisposable
{
    private readonly string _path;

    public TmpfsVolume(string path, int mebibytes)
    {
        _path = Directory.CreateDirectory(path).FullName;
        Run("mount", "-t", "tmpfs", "-o", $"size={mebibytes}m", "tmpfs", _path);
    }

    /// <summary>Takes all free space, as another program would.</summary>
    public void Fill()
    {
        using var file = File.OpenHandle(Path.Combine(_path, "other-program.bin"), FileMode.Create, FileAccess.Write);
        var block = new byte[64 * 1024];
        Assert.Throws<IOException>(WriteForever);

        void WriteForever()
        {
            for (var offset = 0L; ; offset += block.Length)
            {
                RandomAccess.Write(file, block, offset);
            }
        }
    }

    /// <summary>Takes all but some of the free space, as another program would.</summary>
    public void FillExcept(int mebibytes) => File.WriteAllBytes(
        Path.Combine(_path, "other-program.bin"),
        new byte[new DriveInfo(_path).AvailableFreeSpace - (mebibytes << 20)]);

    public void Resize(int mebibytes) => Run("mount", "-o", $"remount,size={mebibytes}m", _path);

    // A lazy unmount succeeds even if a killed node still has files open.
    public void Dispose() => Run("umount", "--lazy", _path);

    private static void Run(string program, params string[] arguments)
    {
        using var process = Process.Start(program, arguments);
        process.WaitForExit();
        Assert.True(process.ExitCode == 0, $"{program} {string.Join(' ', arguments)} exited with {process.ExitCode}.");
    }
}

using System.Runtime.InteropServices;

namespace DynamoKv.Engine.Storage.Files;

/// <summary>Detects that a path no longer leads to a file that this process has open.</summary>
/// <remarks>.NET does not expose inode numbers. Windows does not let other programs move SQLite's open files.</remarks>
internal sealed class FileIdentity
{
    // st_ino is in the second 8 bytes of struct stat, except in the legacy layout of macOS on x64.
    private static readonly int InodeIndex =
        OperatingSystem.IsMacOS() && RuntimeInformation.ProcessArchitecture == Architecture.X64 ? 0 : 1;

    private readonly long[] _status = new long[32];
    private readonly byte[] _path;

    public FileIdentity(string path)
    {
        (Path, _path) = (path, Encoding.UTF8.GetBytes(path + '\0'));
        Inode = ReadInode();
    }

    public string Path { get; }

    public long? Inode { get; }

    public bool HasMoved => Inode is not null && ReadInode() != Inode;

    private long? ReadInode() => (OperatingSystem.IsLinux() || OperatingSystem.IsMacOS()) && Stat(_path, _status) == 0
        ? _status[InodeIndex]
        : null;

    [DllImport("libc", EntryPoint = "stat")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Stat(byte[] path, [Out] long[] status);
}

using System.Diagnostics;
using DynamoKv.Engine.Storage.Files;

namespace DynamoKv.Web.RealRuns.Processes;

/// <summary>
/// The private temporary folder of one real run. A killed run cannot delete its folder, so the next run does. A folder
/// is in use while its owner file is locked or names a running process.
/// </summary>
internal sealed class RealRunFolder : IDisposable
{
    public const string Prefix = "dynamokv-real-";
    public const string OwnerFileName = "owner.pid";
    public const int MinMebibytesAtStart = 128;

    /// <summary>A run stops before the disk is full, so that nodes are unaffected and results can be saved.</summary>
    public const int MinMebibytesDuringRun = 64;

    private const UnixFileMode OwnerOnly = UnixFileMode.UserRead | UnixFileMode.UserWrite | UnixFileMode.UserExecute;

    private readonly ScenarioMachine _machine;
    private FileStream? _ownerFile;

    private RealRunFolder(ScenarioMachine machine)
    {
        _machine = machine;
        FullPath = Path.GetFullPath(Path.Combine(machine.TemporaryFolder, $"{Prefix}{Guid.NewGuid():N}"));
    }

    public string FullPath { get; }

    public string ScenarioPath => Path.Combine(FullPath, "scenario.yaml");

    private static string Advice =>
        $"set {(OperatingSystem.IsWindows() ? "TMP" : "TMPDIR")} to a different folder.";

    /// <exception cref="RealRunException">The disk is nearly full, or the folder cannot be written.</exception>
    public static RealRunFolder Create(ScenarioMachine machine, string scenarioText)
    {
        var folder = new RealRunFolder(machine);
        try
        {
            DeleteAbandonedFolders(machine.TemporaryFolder);
            if (folder.CheckFreeSpace(MinMebibytesAtStart) is { } shortage)
            {
                throw shortage;
            }

            folder.Claim();
            AtomicFile.Write(folder.ScenarioPath, scenarioText);
            return folder;
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            folder.Dispose();
            throw folder.DescribeWriteError(error);
        }
    }

    /// <summary>Returns the error to report if the disk has too little free space, and null otherwise.</summary>
    public RealRunException? CheckFreeSpace(int mebibytes = MinMebibytesDuringRun) =>
        _machine.GetFreeDiskBytes(_machine.TemporaryFolder) >> 20 is { } free && free < mebibytes
            ? new RealRunException(
                $"The disk that holds '{_machine.TemporaryFolder}' is nearly full. It has {free} MiB free, and a real "
                + $"run needs {mebibytes} MiB. Free some space, or {Advice}")
            : null;

    public RealRunException DescribeWriteError(Exception error) => new(
        $"Cannot write to the temporary folder '{_machine.TemporaryFolder}'. Make sure that the folder exists, is "
        + $"writable and has free space, or {Advice} ({error.Message})",
        error);

    public void Dispose()
    {
        _ownerFile?.Dispose();
        IgnoreFileErrors(() => Directory.Delete(FullPath, recursive: true));
    }

    private static void DeleteAbandonedFolders(string parent)
    {
        foreach (var folder in new DirectoryInfo(parent).GetDirectories(Prefix + "*"))
        {
            IgnoreFileErrors(() =>
            {
                if (folder.LinkTarget is null && IsAbandoned(folder))
                {
                    folder.Delete(recursive: true);
                }
            });
        }
    }

    private static bool IsAbandoned(DirectoryInfo folder)
    {
        // The owner writes the file only after locking it. Opening an empty file could make that lock fail.
        var file = new FileInfo(Path.Combine(folder.FullName, OwnerFileName));
        if (file.Length == 0)
        {
            return false;
        }

        using var reader = new StreamReader(file.Open(FileMode.Open, FileAccess.Read, FileShare.None));
        return int.TryParse(reader.ReadLine(), CultureInfo.InvariantCulture, out var owner) && !IsRunning(owner);
    }

    // Some file systems ignore locks.
    private static bool IsRunning(int processId)
    {
        try
        {
            Process.GetProcessById(processId).Dispose();
            return true;
        }
        catch (ArgumentException)
        {
            return false;
        }
    }

    private static void IgnoreFileErrors(Action cleanUp)
    {
        try
        {
            cleanUp();
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // The folder is in use, belongs to another user, or is already gone.
        }
    }

    private void Claim()
    {
        _ = OperatingSystem.IsWindows()
            ? Directory.CreateDirectory(FullPath)
            : Directory.CreateDirectory(FullPath, OwnerOnly);
        _ownerFile = new FileStream(
            Path.Combine(FullPath, OwnerFileName), FileMode.CreateNew, FileAccess.Write, FileShare.None, bufferSize: 0);
        _ownerFile.Write(Encoding.ASCII.GetBytes(Environment.ProcessId.ToString(CultureInfo.InvariantCulture)));
    }
}

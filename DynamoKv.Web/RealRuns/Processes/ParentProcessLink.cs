using System.Collections.Concurrent;
using System.Diagnostics;
using System.Runtime.InteropServices;

namespace DynamoKv.Web.RealRuns.Processes;

/// <summary>Starts children that do not receive the terminal's Ctrl+C, but that never outlive this process.</summary>
/// <remarks>
/// A running node exits when its standard input closes, but a paused node cannot notice that. Each child therefore has
/// its own process group: when the parent dies, the group is orphaned, and the kernel sends SIGHUP and SIGCONT to a
/// stopped child. In a container, the new parent may be in the same session, so that the group is not orphaned. On
/// Linux, the child therefore also requests SIGKILL as its parent-death signal.
/// </remarks>
internal static class ParentProcessLink
{
    private const string Variable = "DYNAMOKV_LINK_TO_PARENT";
    private const int SetParentDeathSignal = 1; // PR_SET_PDEATHSIG
    private const int KillSignal = 9;

    // Linux sends the parent-death signal when the thread that started the child exits, and pool threads do exit.
    private static readonly Lazy<BlockingCollection<Task>> LaunchQueue = new(StartLaunchThread);

    /// <summary>Starts a child that runs this program, which calls <see cref="AttachIfRequested"/>.</summary>
    public static Task StartAsync(Process child)
    {
        child.StartInfo.Environment[Variable] = "1";
        if (OperatingSystem.IsWindows())
        {
            child.StartInfo.CreateNewProcessGroup = true;
        }

        var launch = new Task(() => child.Start(), TaskCreationOptions.RunContinuationsAsynchronously);
        LaunchQueue.Value.Add(launch);
        return launch;
    }

    /// <summary>Must run on the main thread, because the parent-death signal lasts as long as its thread.</summary>
    public static void AttachIfRequested()
    {
        if (OperatingSystem.IsWindows() || Environment.GetEnvironmentVariable(Variable) is null)
        {
            return;
        }

        _ = SetProcessGroup(0, 0);
        if (OperatingSystem.IsLinux())
        {
            _ = ControlProcess(SetParentDeathSignal, KillSignal, 0, 0, 0);
        }
    }

    private static BlockingCollection<Task> StartLaunchThread()
    {
        var queue = new BlockingCollection<Task>();
        void RunLaunches()
        {
            foreach (var launch in queue.GetConsumingEnumerable())
            {
                launch.RunSynchronously(TaskScheduler.Default);
            }
        }

        new Thread(RunLaunches) { IsBackground = true, Name = "Node launcher" }.Start();
        return queue;
    }

    [DllImport("libc", EntryPoint = "setpgid")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int SetProcessGroup(int process, int group);

    [DllImport("libc", EntryPoint = "prctl")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int ControlProcess(int option, nuint first, nuint second, nuint third, nuint fourth);
}

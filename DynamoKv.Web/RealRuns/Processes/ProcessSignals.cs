using System.Diagnostics;
using System.Runtime.InteropServices;

namespace DynamoKv.Web.RealRuns.Processes;

/// <summary>Sends Unix signals to child processes. A process that has exited is skipped, as its ID is free.</summary>
internal static class ProcessSignals
{
    private const int TerminateSignal = 15;

    /// <summary>Sends SIGTERM.</summary>
    public static void Terminate(Process child) => Send(child, TerminateSignal);

    /// <summary>Sends SIGSTOP, whose number differs between Linux and the BSD family.</summary>
    public static void Pause(Process child) => Send(child, OperatingSystem.IsLinux() ? 19 : 17);

    /// <summary>Sends SIGCONT.</summary>
    public static void Resume(Process child) => Send(child, OperatingSystem.IsLinux() ? 18 : 19);

    private static void Send(Process child, int signal)
    {
        if (OperatingSystem.IsWindows())
        {
            throw new RealRunException(
                "Cannot pause or signal a node on Windows, which has no SIGSTOP. Use Linux, macOS or WSL.");
        }

        if (!child.HasExited)
        {
            _ = Kill(child.Id, signal); // Fails only if the child has just exited, which its owner notices.
        }
    }

    [DllImport("libc", EntryPoint = "kill")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Kill(int process, int signal);
}

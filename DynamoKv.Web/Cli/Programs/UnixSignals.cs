using System.Runtime.InteropServices;

namespace DynamoKv.Web.Cli.Programs;

/// <summary>The signal functions of the C library that .NET does not offer.</summary>
internal static class UnixSignals
{
    public const int Probe = 0, Interrupt = 2, Kill = 9;

    private const int BrokenPipe = 13;
    private const nint Ignored = 1;

    // Larger than 'struct sigaction', which starts with the handler on Linux and macOS.
    private const int ActionWords = 64;

    /// <summary>Signals a process group, which Process.Signal cannot. Returns whether it has a member.</summary>
    public static bool SendToGroup(int group, int signal) => SendSignal(-group, signal) == 0;

    /// <summary>Lets child processes start with the default actions for SIGINT and SIGPIPE.</summary>
    /// <remarks>
    /// .NET ignores SIGPIPE, and a shell's background job ignores SIGINT. A child inherits an ignored signal, but not a
    /// handler, so a handler without an effect takes its place. Managed code cannot run in a signal handler.
    /// </remarks>
    public static void ResetForChildren()
    {
        foreach (var signal in (int[])[Interrupt, BrokenPipe])
        {
            var action = new nint[ActionWords];
            if (GetAction(signal, 0, action) == 0 && action[0] == Ignored)
            {
                _ = SetHandler(signal, NativeLibrary.GetExport(NativeLibrary.GetMainProgramHandle(), "getpid"));
            }
        }
    }

    [DllImport("libc", EntryPoint = "kill")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int SendSignal(int process, int signal);

    [DllImport("libc", EntryPoint = "sigaction")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int GetAction(int signal, nint replacement, [Out] nint[] action);

    [DllImport("libc", EntryPoint = "signal")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern nint SetHandler(int signal, nint handler);
}

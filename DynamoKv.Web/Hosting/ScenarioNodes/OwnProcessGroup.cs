using System.Runtime.InteropServices;

namespace DynamoKv.Web.Hosting.ScenarioNodes;

/// <summary>Keeps a scenario node on macOS from receiving Ctrl+C, and from outliving its parent while paused.</summary>
/// <remarks>
/// When the parent dies, the node's group is orphaned, and the kernel sends SIGHUP and SIGCONT to a stopped member.
/// StartDetached would prevent that, because a group in a new session is an orphan from the start.
/// </remarks>
internal static class OwnProcessGroup
{
    public static void CreateOnMacOS()
    {
        if (OperatingSystem.IsMacOS())
        {
            _ = SetProcessGroup(0, 0);
        }
    }

    [DllImport("libc", EntryPoint = "setpgid")]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int SetProcessGroup(int process, int group);
}

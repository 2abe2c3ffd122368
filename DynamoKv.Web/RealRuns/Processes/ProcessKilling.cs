using System.Diagnostics;

namespace DynamoKv.Web.RealRuns.Processes;

/// <summary>Kills process trees on the systems where that is safe.</summary>
internal static class ProcessKilling
{
    /// <summary>
    /// Kills a process and its descendants. On macOS, kills only the process, because .NET 11.0.0 is reported to hang
    /// there while it kills a tree (dotnet/runtime issue 131944).
    /// </summary>
    public static void KillTreeExceptOnMacOS(this Process process) =>
        process.Kill(entireProcessTree: !OperatingSystem.IsMacOS());
}

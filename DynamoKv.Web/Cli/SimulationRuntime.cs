using System.Diagnostics;
using System.Runtime.InteropServices;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.RealRuns.Processes;

namespace DynamoKv.Web.Cli;

/// <summary>Restarts the commands that only simulate, with runtime settings that suit them (docs/adr/0036).</summary>
/// <remarks>
/// .NET reads these settings only at startup. The program replaces itself with <c>execv</c>, so that it keeps its
/// process ID, terminal and streams. A child process would get a signal twice if it was sent to the process group,
/// and the second signal stops a hunt without saving. Windows has no <c>execv</c>, and keeps the settings of nodes.
/// </remarks>
internal static class SimulationRuntime
{
    private const int TargetRuntimeMajorVersion = 11;
    private const int MaxHeaps = 16;
    private const long MemoryPerHeap = 2L << 30;
    private const string Generation0Bytes = "8000000"; // 128 MiB per heap. The runtime reads hexadecimal numbers.

    private static readonly string[] VariablePrefixes = ["DOTNET_", "COMPlus_", "CORECLR_"];

    // The user tunes or observes the runtime. The restarted program also finds one of these, so it restarts only once.
    private static readonly string[] RuntimeVariables =
        ["GC", "Tiered", "TC_", "DiagnosticPorts", "EnableEventPipe", "ENABLE_PROFILING", "STARTUP_HOOKS"];

    /// <summary>Returns only if the process keeps its current settings.</summary>
    public static void RestartIfNeeded(string[] arguments)
    {
        if (OperatingSystem.IsWindows() || !IsSimulation(arguments) || Debugger.IsAttached
            || !IsTargetRuntime(Environment.Version)
            || Environment.GetEnvironmentVariables().Keys.Cast<string>().Any(IsRuntimeVariable))
        {
            return;
        }

        foreach (var (name, value) in GetSettings(Environment.ProcessorCount, MemoryBudget.AvailableBytes))
        {
            if (SetVariable(name, value, overwrite: 1) != 0)
            {
                return;
            }
        }

        var program = ProgramStartInfo.Create(arguments);
        DeleteDiagnosticSocket();
        _ = Execute(program.FileName, [program.FileName, .. program.ArgumentList, null]);
    }

    internal static bool IsSimulation(string[] arguments) => arguments is ["run" or "hunt" or "experiment", ..]
        && !arguments.Any(argument => argument.StartsWith("--real", StringComparison.Ordinal));

    // Another runtime was selected by a host option such as --roll-forward, which a restart would drop.
    internal static bool IsTargetRuntime(Version runtime) => runtime.Major == TargetRuntimeMajorVersion;

    internal static bool IsRuntimeVariable(string name) => VariablePrefixes.Any(prefix =>
        RuntimeVariables.Any(start => name.StartsWith(prefix + start, StringComparison.OrdinalIgnoreCase)));

    /// <summary>Generation 0 gets at most a sixteenth of the memory. A small machine keeps its single heap.</summary>
    internal static Dictionary<string, string> GetSettings(int processors, long availableBytes)
    {
        var settings = new Dictionary<string, string> { ["DOTNET_TieredPGO"] = "0" };
        var heaps = Math.Min(Math.Min(processors, MaxHeaps), availableBytes / MemoryPerHeap);
        if (heaps > 1)
        {
            settings["DOTNET_gcServer"] = "1";
            settings["DOTNET_GCHeapCount"] = heaps.ToString("x", CultureInfo.InvariantCulture);
            settings["DOTNET_GCNoAffinitize"] = "1"; // Other programs may be using the same cores.
            settings["DOTNET_GCDynamicAdaptationMode"] = "0";
            settings["DOTNET_GCgen0size"] = Generation0Bytes;
            settings["DOTNET_GCGen0MaxBudget"] = Generation0Bytes;
        }

        return settings;
    }

    // The next runtime uses the same name. It would neither accept tools such as dotnet-trace nor remove the file.
    private static void DeleteDiagnosticSocket()
    {
        try
        {
            new DirectoryInfo(Path.GetTempPath()).EnumerateFiles($"dotnet-diagnostic-{Environment.ProcessId}-*-socket")
                .MaxBy(socket => socket.LastWriteTimeUtc)?.Delete();
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException)
        {
            // Without a usable temporary folder, the runtime has no socket.
        }
    }

    // Environment.SetEnvironmentVariable changes only a managed copy, which execv does not see.
    [DllImport("libc", EntryPoint = "setenv", CharSet = CharSet.Ansi, BestFitMapping = false)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int SetVariable(string name, string value, int overwrite);

    [DllImport("libc", EntryPoint = "execv", CharSet = CharSet.Ansi, BestFitMapping = false)]
    [DefaultDllImportSearchPaths(DllImportSearchPath.SafeDirectories)]
    private static extern int Execute(string path, string?[] arguments);
}

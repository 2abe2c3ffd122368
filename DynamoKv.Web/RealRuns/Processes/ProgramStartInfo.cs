using System.Diagnostics;
using System.Reflection;

namespace DynamoKv.Web.RealRuns.Processes;

/// <summary>Describes how to run this program as a child process, with all three standard streams redirected.</summary>
internal static class ProgramStartInfo
{
    /// <summary>Uses the program's own executable, which may have any name, or else "dotnet".</summary>
    public static ProcessStartInfo Create(IEnumerable<string> arguments)
    {
        var program = typeof(ProgramStartInfo).Assembly;
        var isDotnet = Path.GetFileNameWithoutExtension(Environment.ProcessPath) == "dotnet";
        var isAppHost = !isDotnet && Assembly.GetEntryAssembly() == program;
        string[] assembly = isAppHost ? [] : [Path.Combine(AppContext.BaseDirectory, program.GetName().Name + ".dll")];
        return new ProcessStartInfo(
            isAppHost || isDotnet ? Environment.ProcessPath! : "dotnet", [.. assembly, .. arguments])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
    }
}

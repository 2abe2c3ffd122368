using System.Diagnostics;

namespace DynamoKv.Web.Cli.Programs;

/// <summary>A shell that kills the program's process group if this process dies, even from SIGKILL.</summary>
/// <remarks>
/// The shell waits for the end of its input, which the system closes when this process dies. KillOnParentExit cannot
/// replace it, because macOS lacks that option, and Linux would spare the children of a wrapper such as npm.
/// </remarks>
internal sealed class ProgramWatchdog : IDisposable
{
    private const string Script = """read -r group && { read -r _; kill -s KILL -- "-$group"; }""";

    // Detaching keeps the shell alive if a terminal or a CI runner kills this process's whole group.
    private readonly Process _shell = Process.Start(
        new ProcessStartInfo(ProgramLauncher.Shell, ["-c", Script])
        {
            StartDetached = true,
            RedirectStandardInput = true,
        })!;

    /// <param name="program">The leader of the process group.</param>
    public void Watch(Process program) =>
        _shell.StandardInput.WriteLine(program.Id.ToString(CultureInfo.InvariantCulture));

    /// <summary>Ends the shell before it can act, because another group may soon have the same ID.</summary>
    public void Dispose()
    {
        _shell.Kill();
        _shell.StandardInput.Close();
        _shell.Dispose();
    }
}

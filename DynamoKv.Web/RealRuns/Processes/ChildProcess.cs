using System.Diagnostics;
using System.Runtime.InteropServices;

namespace DynamoKv.Web.RealRuns.Processes;

/// <summary>
/// Supervises a started process: reads its output, reports its exit and sends it signals. Once the process has exited,
/// every action does nothing, because its ID may belong to another process.
/// </summary>
internal class ChildProcess : IDisposable
{
    private readonly Process _process;

    /// <param name="process">A process whose three standard streams are redirected.</param>
    /// <param name="onOutput">Receives each nonempty line of standard output and standard error.</param>
    public ChildProcess(Process process, Action<string> onOutput)
    {
        _process = process;
        process.OutputDataReceived += Forward;
        process.ErrorDataReceived += Forward;
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
        Exit = WaitForExitAsync();

        void Forward(object sender, DataReceivedEventArgs line)
        {
            if (line.Data is { Length: > 0 } text)
            {
                onOutput(text);
            }
        }
    }

    public int Id => _process.Id;

    /// <summary>Completes with the exit code, after all output has been read.</summary>
    public Task<int> Exit { get; }

    /// <summary>Closes standard input, which makes a node that stops with its parent shut down gracefully.</summary>
    public void RequestStop() => UseInput(input => input.Close());

    public void Terminate() => Signal(PosixSignal.SIGTERM);

    /// <summary>Sends SIGSTOP, which has no name in .NET and another number in the BSD family.</summary>
    public void Pause() => Signal((PosixSignal)(OperatingSystem.IsLinux() ? 19 : 17));

    public void Resume() => Signal(
        OperatingSystem.IsWindows() ? throw new PlatformNotSupportedException() : PosixSignal.SIGCONT);

    public void Kill()
    {
        if (!Exit.IsCompleted)
        {
            _process.Kill();
        }
    }

    /// <summary>Kills the process if it is still running, and its children except on macOS.</summary>
    public void Dispose()
    {
        if (!Exit.IsCompleted)
        {
            _process.KillTreeExceptOnMacOS();
            _process.WaitForExit(TimeSpan.FromSeconds(5));
        }

        RequestStop(); // Process.Dispose leaves the input pipe open.
        _process.Dispose();
    }

    protected void UseInput(Action<StreamWriter> use)
    {
        try
        {
            use(_process.StandardInput);
        }
        catch (IOException)
        {
            // The process has exited, which Exit reports.
        }
    }

    private void Signal(PosixSignal signal)
    {
        if (OperatingSystem.IsWindows())
        {
            throw new RealRunException(
                "Cannot pause or signal a node on Windows, which has no SIGSTOP. Use Linux, macOS or WSL.");
        }

        _ = _process.Signal(signal); // Returns false if the process has exited, which Exit reports.
    }

    private async Task<int> WaitForExitAsync()
    {
        await _process.WaitForExitAsync();
        return _process.ExitCode;
    }
}

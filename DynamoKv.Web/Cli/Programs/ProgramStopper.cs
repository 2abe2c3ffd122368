using System.ComponentModel;
using System.Diagnostics;
using System.Runtime.InteropServices;
using DynamoKv.Web.RealRuns.Processes;

namespace DynamoKv.Web.Cli.Programs;

/// <summary>Ends a running program and its children. Thread-safe.</summary>
/// <param name="process">The program, which leads its own process group on Unix.</param>
internal sealed class ProgramStopper(Process process)
{
    private static readonly TimeSpan CleanupTime = TimeSpan.FromSeconds(2);
    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(20);

    private readonly int _id = process.Id;
    private readonly Lock _gate = new();
    private Task? _stopping;

    /// <summary>The program's exit.</summary>
    public Task Exited { get; } = process.WaitForExitAsync(CancellationToken.None);

    /// <summary>Interrupts the program, and kills what is left after the time for cleanup. Acts only once.</summary>
    /// <param name="cause">The signal that this process received, if any.</param>
    public Task StopAsync(PosixSignal? cause = null)
    {
        lock (_gate)
        {
            return _stopping ??= InterruptAndKillAsync(cause);
        }
    }

    public void Kill()
    {
        try
        {
            if (!process.HasExited)
            {
                process.KillTreeExceptOnMacOS();
            }
        }
        catch (Exception error) when (error is AggregateException or Win32Exception or InvalidOperationException)
        {
            // A process that belongs to another user cannot be ended, and a signal can arrive after the run.
        }

        _ = SendToGroup(UnixSignals.Kill);
    }

    private async Task InterruptAndKillAsync(PosixSignal? cause)
    {
        if (!Exited.IsCompleted && Interrupt(cause))
        {
            // A wrapper such as npm can exit while its child is still cleaning up.
            var started = Stopwatch.GetTimestamp();
            while ((!Exited.IsCompleted || SendToGroup(UnixSignals.Probe))
                && Stopwatch.GetElapsedTime(started) < CleanupTime)
            {
                await Task.Delay(PollInterval);
            }
        }

        Kill();
    }

    // Windows cannot send SIGINT, but there the user's Ctrl+C has already reached the program.
    private bool Interrupt(PosixSignal? cause) =>
        OperatingSystem.IsWindows() ? cause == PosixSignal.SIGINT : SendToGroup(UnixSignals.Interrupt);

    private bool SendToGroup(int signal) => !OperatingSystem.IsWindows() && UnixSignals.SendToGroup(_id, signal);
}

using System.Diagnostics;
using System.Net.Sockets;
using DynamoKv.Web.RealRuns.Processes;

namespace DynamoKv.Benchmarks.Serving;

/// <summary>A child process that runs a baseline system for comparison: plain Kestrel, Valkey or etcd.</summary>
internal sealed class BaselineProcess : IDisposable
{
    private readonly Process _process;

    private BaselineProcess(Process process) => _process = process;

    public int ProcessId => _process.Id;

    /// <summary>Returns true if the program is on the PATH.</summary>
    public static bool IsInstalled(string program) =>
        (Environment.GetEnvironmentVariable("PATH") ?? "").Split(':').Any(folder => File.Exists(Path.Combine(folder, program)));

    public static Task<BaselineProcess> StartKestrelAsync(int port) =>
        StartAsync(port, SelfLauncher.CreateStartInfo("bare-server", port.ToString(CultureInfo.InvariantCulture)));

    public void Dispose()
    {
        if (!_process.HasExited)
        {
            _process.KillTreeExceptOnMacOS();
            _process.WaitForExit(5_000);
        }

        _process.Dispose();
    }

    /// <summary>Starts a process and waits until it listens on the port.</summary>
    public static async Task<BaselineProcess> StartAsync(int port, ProcessStartInfo start)
    {
        (start.RedirectStandardOutput, start.RedirectStandardError) = (true, true);
        var process = Process.Start(start)!;
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
        using var pollTimer = new PeriodicTimer(TimeSpan.FromMilliseconds(50));
        for (var attempt = 0; await pollTimer.WaitForNextTickAsync(); attempt++)
        {
            if (process.HasExited || attempt > 600)
            {
                new BaselineProcess(process).Dispose();
                throw new InvalidOperationException($"{start.FileName} {string.Join(' ', start.ArgumentList)} did not start.");
            }

            if (await IsListeningAsync(port))
            {
                break;
            }
        }

        return new BaselineProcess(process);
    }

    private static async Task<bool> IsListeningAsync(int port)
    {
        try
        {
            using var socket = new TcpClient();
            await socket.ConnectAsync("127.0.0.1", port);
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }
}

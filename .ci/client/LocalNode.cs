using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net.Sockets;

namespace ClientCheck;

/// <summary>One node of the installed tool, which runs as a child process.</summary>
internal sealed class LocalNode(string tool, string id, Uri address, string[] options) : IDisposable
{
    private const int MaxOutputLines = 20;

    private readonly ConcurrentQueue<string> _output = new();
    private Process? _process;

    public string Id => id;

    public Uri Address => address;

    public string RecentOutput => string.Join('\n', _output);

    /// <summary>Starts the process and waits until the node is ready.</summary>
    public async Task StartAsync(CancellationToken cancellationToken)
    {
        var start = new ProcessStartInfo(tool, ["node", $"--id={id}", $"--port={address.Port}", .. options])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
        };
        _process = Process.Start(start)!;
        _process.OutputDataReceived += RecordOutput;
        _process.ErrorDataReceived += RecordOutput;
        _process.BeginOutputReadLine();
        _process.BeginErrorReadLine();

        using var http = new HttpClient { Timeout = Poll.Deadline };
        await Poll.UntilNoProblemAsync(() => FindReadinessProblemAsync(http, cancellationToken), cancellationToken);
    }

    /// <summary>Sends SIGKILL and waits until the process has exited.</summary>
    public void Kill()
    {
        ThrowIfExited();
        Dispose();
    }

    /// <summary>Fails the check if the node exited on its own, which failover would otherwise hide.</summary>
    public void ThrowIfExited()
    {
        if (_process is { HasExited: true })
        {
            throw new CheckFailedException($"{id} exited unexpectedly with code {_process.ExitCode}.");
        }
    }

    public void Dispose()
    {
        _process?.Kill();
        _process?.WaitForExit();
        _process?.Dispose();
        _process = null;
    }

    private async Task<string?> FindReadinessProblemAsync(HttpClient http, CancellationToken cancellationToken)
    {
        ThrowIfExited();
        try
        {
            await http.GetStringAsync(new Uri(address, "/health/ready"), cancellationToken);
            return null;
        }
        catch (Exception exception) when (exception is HttpRequestException or SocketException)
        {
            return $"{id} is not ready: {exception.Message}";
        }
    }

    private void RecordOutput(object sender, DataReceivedEventArgs line)
    {
        _output.Enqueue(line.Data ?? "(end of output)");
        if (_output.Count > MaxOutputLines)
        {
            _output.TryDequeue(out _);
        }
    }
}

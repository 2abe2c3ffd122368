using System.Collections.Concurrent;
using System.Diagnostics;
using DynamoKv.Web.RealRuns.Processes;

namespace DynamoKv.Tests.Documents;

/// <summary>Runs a command line in Bash, where "dynamokv" is the program under test. Disposal kills it.</summary>
internal sealed class ShellProcess : IDisposable
{
    private static readonly TimeSpan Timeout = TimeSpan.FromMinutes(5);
    private readonly ConcurrentQueue<string?> _lines = new();
    private readonly Process _process;

    public ShellProcess(string command, string folder)
    {
        var script = "dynamokv() { exec dotnet \"$0\" \"$@\"; }; " + command;
        var program = Path.Combine(AppContext.BaseDirectory, "DynamoKv.Web.dll");
        _process = Process.Start(new ProcessStartInfo("bash", ["-c", script, program])
        {
            WorkingDirectory = folder,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            Environment = { ["no_proxy"] = "localhost,127.0.0.1" },
        })!;
        _process.OutputDataReceived += (_, line) => _lines.Enqueue(line.Data);
        _process.ErrorDataReceived += (_, line) => _lines.Enqueue(line.Data);
        _process.BeginOutputReadLine();
        _process.BeginErrorReadLine();
    }

    /// <summary>The standard output and standard error so far.</summary>
    public string Output => string.Join('\n', _lines);

    public bool HasExited => _process.HasExited;

    public async Task<int> WaitForExitCodeAsync()
    {
        await _process.WaitForExitAsync(TestContext.Current.CancellationToken).WaitAsync(Timeout);
        return _process.ExitCode;
    }

    public void Dispose()
    {
        _process.KillTreeExceptOnMacOS();
        _process.WaitForExit();
        _process.Dispose();
    }
}

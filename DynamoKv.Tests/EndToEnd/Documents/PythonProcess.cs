using System.Diagnostics;
using DynamoKv.Web.RealRuns.Processes;

namespace DynamoKv.Tests.Documents;

/// <summary>Runs a Python script. Disposal kills it.</summary>
internal sealed class PythonProcess : IDisposable
{
    private readonly Process _process;
    private readonly Task<string> _errors;

    public PythonProcess(string script, params string[] arguments)
    {
        _process = Process.Start(new ProcessStartInfo(Requires.Program("python3"), ["-u", "-c", script, .. arguments])
        {
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            StandardInputEncoding = new UTF8Encoding(encoderShouldEmitUTF8Identifier: false),
            StandardOutputEncoding = Encoding.UTF8,
            Environment = { ["PYTHONUTF8"] = "1", ["no_proxy"] = "*" },
        })!;
        _errors = _process.StandardError.ReadToEndAsync(Cancellation);
    }

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    /// <summary>Runs a script that must succeed, and returns its output.</summary>
    public static async Task<string> RunAsync(string script, params string[] arguments)
    {
        using var python = new PythonProcess(script, arguments);
        var output = await python._process.StandardOutput.ReadToEndAsync(Cancellation);
        await python._process.WaitForExitAsync(Cancellation);
        Assert.True(python._process.ExitCode == 0, await python._errors);
        return output.Trim();
    }

    /// <summary>Sends a line to the script, and returns the line that it prints.</summary>
    public async Task<string> ExchangeAsync(string line)
    {
        await _process.StandardInput.WriteLineAsync(line.AsMemory(), Cancellation);
        return await _process.StandardOutput.ReadLineAsync(Cancellation)
            ?? throw new InvalidOperationException($"Python stopped: {await _errors}");
    }

    public void Dispose()
    {
        _process.KillTreeExceptOnMacOS();
        _process.WaitForExit();
        _process.Dispose();
    }
}

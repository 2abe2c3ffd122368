using System.ComponentModel;
using System.Diagnostics;
using DynamoKv.Web.Hosting;

namespace DynamoKv.Web.RealRuns.Processes;

/// <summary>Runs a scenario node as a child process.</summary>
internal sealed class ChildNodeProcess : INodeProcess
{
    private const int KeptOutputLines = 12;

    private readonly Process _process;
    private readonly RecentLineBuffer _output = new(KeptOutputLines);
    private readonly TaskCompletionSource _reachedGate = new(TaskCreationOptions.RunContinuationsAsynchronously);

    private ChildNodeProcess(Process process)
    {
        _process = process;
        process.OutputDataReceived += OnOutput;
        process.ErrorDataReceived += OnOutput;
        process.BeginOutputReadLine();
        process.BeginErrorReadLine();
        Exit = WaitForExitAsync();
    }

    public Task ReachedGate => _reachedGate.Task;

    public Task<int> Exit { get; }

    public string RecentOutput => _output.ToString();

    public static async Task<INodeProcess> StartAsync(ScenarioNodeArguments arguments)
    {
        var folder = Path.GetDirectoryName(arguments.ScenarioPath)!;
        var process = new Process { StartInfo = ProgramStartInfo.Create(arguments.ToArguments()) };
        ScenarioNodeEnvironment.Apply(process.StartInfo.Environment, folder);
        try
        {
            await ParentProcessLink.StartAsync(process);
            return new ChildNodeProcess(process);
        }
        catch (Win32Exception error)
        {
            process.Dispose();
            throw new RealRunException(
                $"Cannot start a process for node {arguments.Node}. Check the limits on processes and open files, "
                + $"or use fewer nodes. {error.Message}",
                error);
        }
    }

    public void OpenGate() => UseInput(input => input.WriteLine());

    public void Pause() => ProcessSignals.Pause(_process);

    public void Resume() => ProcessSignals.Resume(_process);

    public void RequestStop() => UseInput(input => input.Close());

    public void Kill()
    {
        if (!Exit.IsCompleted)
        {
            _process.Kill();
        }
    }

    public void Dispose()
    {
        RequestStop(); // Process.Dispose leaves the input pipe open.
        _process.Dispose();
    }

    private void UseInput(Action<StreamWriter> use)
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

    private void OnOutput(object sender, DataReceivedEventArgs line)
    {
        if (line.Data == ScenarioNodeArguments.GateLine)
        {
            _reachedGate.TrySetResult();
        }
        else
        {
            _output.Add(line.Data);
        }
    }

    private async Task<int> WaitForExitAsync()
    {
        await _process.WaitForExitAsync();
        return _process.ExitCode;
    }
}

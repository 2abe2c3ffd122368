using System.ComponentModel;
using System.Diagnostics;
using DynamoKv.Web.Hosting;

namespace DynamoKv.Web.RealRuns.Processes;

/// <summary>Runs a scenario node as a child process.</summary>
internal sealed class ChildNodeProcess : ChildProcess, INodeProcess
{
    private const int KeptOutputLines = 12;

    private readonly RecentLineBuffer _output;

    private ChildNodeProcess(Process process, RecentLineBuffer output, TaskCompletionSource gate)
        : base(process, line => OnOutput(line, output, gate)) => (_output, ReachedGate) = (output, gate.Task);

    public Task ReachedGate { get; }

    public string RecentOutput => _output.ToString();

    public static async Task<INodeProcess> StartAsync(ScenarioNodeArguments arguments)
    {
        var folder = Path.GetDirectoryName(arguments.ScenarioPath)!;
        var process = new Process { StartInfo = ProgramStartInfo.Create(arguments.ToArguments()) };
        ScenarioNodeEnvironment.Apply(process.StartInfo.Environment, folder);
        TieToThisProcess(process.StartInfo);
        try
        {
            await Task.Run(process.Start);
            return new ChildNodeProcess(
                process, new(KeptOutputLines), new(TaskCreationOptions.RunContinuationsAsynchronously));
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

    // A node must not receive the terminal's Ctrl+C, because this process stops the nodes in its own order. A running
    // node exits when its standard input closes, but a paused node cannot notice that, so the system has to end it.
    // macOS has no KillOnParentExit, and relies on OwnProcessGroup instead.
    private static void TieToThisProcess(ProcessStartInfo start)
    {
        if (OperatingSystem.IsLinux())
        {
            start.StartDetached = true;
            start.KillOnParentExit = true;
        }
        else if (OperatingSystem.IsWindows())
        {
            start.CreateNewProcessGroup = true;
            start.KillOnParentExit = true;
        }
    }

    private static void OnOutput(string line, RecentLineBuffer output, TaskCompletionSource gate)
    {
        if (line == ScenarioNodeArguments.GateLine)
        {
            gate.TrySetResult();
        }
        else
        {
            output.Add(line);
        }
    }
}

using DynamoKv.Web.Hosting;
using DynamoKv.Web.RealRuns.Processes;

namespace DynamoKv.Tests.RealRuns.Processes;

/// <summary>A node process that exists only as state. Like a real one, it ignores its input while paused.</summary>
internal sealed class FakeNodeProcess(ScenarioNodeArguments arguments) : INodeProcess
{
    public const int Killed = 137;

    private readonly TaskCompletionSource<int> _exit = new();

    public ScenarioNodeArguments Arguments => arguments;

    public Task ReachedGate { get; set; } = Task.CompletedTask;

    public Task<int> Exit => _exit.Task;

    public int? ExitCode => Exit.IsCompleted ? Exit.Result : null;

    public string RecentOutput { get; private set; } = "";

    /// <summary>If set, the process prints this error and exits when its gate opens.</summary>
    public string? StartupError { get; set; }

    public bool IgnoresStop { get; set; }

    public bool HasPassedGate { get; private set; }

    public bool IsPaused { get; private set; }

    public void OpenGate()
    {
        HasPassedGate = true;
        if (StartupError is not null)
        {
            Die(2, StartupError);
        }
    }

    public void Pause() => IsPaused = true;

    public void Resume() => IsPaused = false;

    public void RequestStop()
    {
        if (!IsPaused && !IgnoresStop)
        {
            _exit.TrySetResult(0);
        }
    }

    public void Kill() => _exit.TrySetResult(Killed);

    public void Die(int exitCode, string output)
    {
        RecentOutput = output;
        _exit.TrySetResult(exitCode);
    }

    public void Dispose()
    {
        // Disposing a real process does not stop it either.
    }
}

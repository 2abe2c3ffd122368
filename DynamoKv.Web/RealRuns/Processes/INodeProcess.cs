namespace DynamoKv.Web.RealRuns.Processes;

/// <summary>One process of a scenario node. Once the process has exited, every action does nothing.</summary>
internal interface INodeProcess : IDisposable
{
    /// <summary>Completes when the process waits at the start gate.</summary>
    Task ReachedGate { get; }

    /// <summary>Completes with the exit code, after all output has been read.</summary>
    Task<int> Exit { get; }

    /// <summary>The last lines of standard output and standard error.</summary>
    string RecentOutput { get; }

    /// <summary>Lets the process continue. Has no effect on a process that was started without a gate.</summary>
    void OpenGate();

    void Pause();

    void Resume();

    /// <summary>Requests a graceful shutdown.</summary>
    void RequestStop();

    void Kill();
}

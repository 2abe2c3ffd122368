using System.Runtime.InteropServices;

namespace DynamoKv.Web.Cli.Programs;

/// <summary>Runs an action before any signal ends this process, even one that leaves no time for cancellation.</summary>
internal sealed class TerminationSignals : IDisposable
{
    private static readonly PosixSignal[] Signals =
        [PosixSignal.SIGINT, PosixSignal.SIGTERM, PosixSignal.SIGHUP, PosixSignal.SIGQUIT];

    private readonly List<PosixSignalRegistration> _registrations;
    private int _count;

    /// <param name="first">Handles the first signal. The process continues to run until it returns.</param>
    /// <param name="later">Handles each further signal.</param>
    public TerminationSignals(Action<PosixSignal> first, Action later) => _registrations =
    [
        .. Signals.Select(signal => PosixSignalRegistration.Create(signal, _ =>
        {
            if (Interlocked.Increment(ref _count) == 1)
            {
                first(signal);
            }
            else
            {
                later();
            }
        })),
    ];

    public bool HasReceivedAny => Volatile.Read(ref _count) > 0;

    public void Dispose() => _registrations.ForEach(registration => registration.Dispose());
}

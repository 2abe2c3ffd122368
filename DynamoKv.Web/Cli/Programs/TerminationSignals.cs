using System.Runtime.InteropServices;

namespace DynamoKv.Web.Cli.Programs;

/// <summary>Runs an action before any signal ends this process, even one that leaves no time for cancellation.</summary>
internal sealed class TerminationSignals : IDisposable
{
    private static readonly PosixSignal[] Signals =
        [PosixSignal.SIGINT, PosixSignal.SIGTERM, PosixSignal.SIGHUP, PosixSignal.SIGQUIT];

    private readonly List<PosixSignalRegistration> _registrations;
    private volatile bool _hasReceivedAny;

    public TerminationSignals(Action action) => _registrations =
    [
        .. Signals.Select(signal => PosixSignalRegistration.Create(signal, _ =>
        {
            _hasReceivedAny = true;
            action();
        })),
    ];

    public bool HasReceivedAny => _hasReceivedAny;

    public void Dispose() => _registrations.ForEach(registration => registration.Dispose());
}

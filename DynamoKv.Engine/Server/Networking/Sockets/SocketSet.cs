// A set of sockets that a thread polls, and the interface of its members.
using System.Net.Sockets;

namespace DynamoKv.Engine.Networking.Sockets;

/// <summary>The sockets that a <see cref="SocketPoller"/> serves. Thread-safe.</summary>
internal sealed class SocketSet
{
    /// <summary>How long the event loop may be busy before another thread reads its links.</summary>
    private const int MaxAbsenceMilliseconds = 50;

    private IPolledSocket[] _members = [];
    private long _attendedUntil;

    /// <summary>Raised when a socket is added or starts to wait for room, so that a sleeping thread sees it.</summary>
    public event Action? Changed;

    public ReadOnlySpan<IPolledSocket> Members => Volatile.Read(ref _members);

    /// <summary>True if an event loop is polling the sockets, or has just done so.</summary>
    public bool IsAttended => Environment.TickCount64 < Volatile.Read(ref _attendedUntil);

    public void Add(IPolledSocket member)
    {
        ImmutableInterlocked.Update(ref _members, members => [.. members, member]);
        NotifyChanged();
    }

    public void Remove(IPolledSocket member) =>
        ImmutableInterlocked.Update(ref _members, members => [.. members.Where(other => other != member)]);

    public void NotifyChanged() => Changed?.Invoke();

    /// <summary>Records that the event loop has started to poll.</summary>
    public void Attend() => Volatile.Write(ref _attendedUntil, long.MaxValue);

    /// <summary>Records that the event loop has returned to its other work.</summary>
    public void Leave() => Volatile.Write(ref _attendedUntil, Environment.TickCount64 + MaxAbsenceMilliseconds);
}

/// <summary>A socket in a <see cref="SocketSet"/>. Its methods never block or throw, on any thread.</summary>
internal interface IPolledSocket
{
    Socket Socket { get; }

    bool WantsRead { get; }

    bool WantsWrite { get; }

    /// <summary>Called when the socket is readable, writable or broken.</summary>
    void Serve(bool canRead);

    /// <summary>Called many times per second, for work that depends on the time.</summary>
    void Tick()
    {
    }
}

using System.Net;
using System.Net.Sockets;

namespace DynamoKv.Engine.Networking.Sockets;

/// <summary>
/// Lets one thread wait for many sockets with one system call, and serve those that are ready. Only
/// <see cref="Wake"/> may be called from other threads.
/// </summary>
internal sealed class SocketPoller : IDisposable
{
    private readonly Socket _wakeSocket = OpenWakeSocket();
    private readonly List<IPolledSocket> _polled = [];
    private readonly List<Socket> _readable = [], _writable = [], _failed = [];
    private bool _isArmed;

    public bool IsArmed => Volatile.Read(ref _isArmed);

    /// <summary>Lets <see cref="Wake"/> interrupt the next poll. A thread that is awake is not signaled.</summary>
    public void Arm() => Interlocked.Exchange(ref _isArmed, true);

    public void Wake()
    {
        try
        {
            if (Interlocked.Exchange(ref _isArmed, false))
            {
                _wakeSocket.Send([0], SocketFlags.None, out _);
            }
        }
        catch (ObjectDisposedException)
        {
            // The thread has already woken and ended.
        }
    }

    /// <summary>Waits until a socket is ready, and serves each ready socket once. May return early.</summary>
    public void Poll(TimeSpan timeout, params ReadOnlySpan<SocketSet> sets)
    {
        foreach (var set in sets)
        {
            Watch(set);
        }

        var isReady = (_polled.Count > 0 || timeout != TimeSpan.Zero) && TrySelect(timeout);
        Volatile.Write(ref _isArmed, false);
        if (isReady)
        {
            ServeReadySockets();
        }

        _polled.Clear();
        _readable.Clear();
        _writable.Clear();
        _failed.Clear();
    }

    public void Dispose() => _wakeSocket.Dispose();

    // A datagram socket that is connected to itself accepts no other sender. On Linux, it bypasses the loopback
    // device, which people slow down for experiments.
    private static Socket OpenWakeSocket()
    {
        EndPoint address = OperatingSystem.IsLinux()
            ? new UnixDomainSocketEndPoint($"\0dynamokv-{Guid.NewGuid():N}")
            : new IPEndPoint(IPAddress.Loopback, 0);
        var socket = new Socket(address.AddressFamily, SocketType.Dgram, ProtocolType.Unspecified);
        socket.Bind(address);
        socket.Connect(socket.LocalEndPoint!);
        socket.Blocking = false;
        return socket;
    }

    private void Watch(SocketSet set)
    {
        foreach (var member in set.Members)
        {
            _polled.Add(member);
            if (member.WantsRead)
            {
                _readable.Add(member.Socket);
            }

            if (member.WantsWrite)
            {
                _writable.Add(member.Socket);
                _failed.Add(member.Socket); // Windows reports a failed connection attempt only in this list.
            }
        }
    }

    private bool TrySelect(TimeSpan timeout)
    {
        _readable.Add(_wakeSocket);
        try
        {
            Socket.Select(_readable, _writable, _failed, timeout);
            return true;
        }
        catch (Exception error) when (error is ObjectDisposedException or SocketException)
        {
            return false; // A socket was closed after it left its set, so the next poll omits it.
        }
    }

    private void ServeReadySockets()
    {
        if (_readable.Contains(_wakeSocket))
        {
            _wakeSocket.Receive(stackalloc byte[1], SocketFlags.None, out _);
        }

        foreach (var member in _polled)
        {
            var canRead = _readable.Contains(member.Socket);
            if (canRead || _writable.Contains(member.Socket) || _failed.Contains(member.Socket))
            {
                member.Serve(canRead);
            }
        }
    }
}

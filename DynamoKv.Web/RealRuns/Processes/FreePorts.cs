using System.Net;
using System.Net.Sockets;

namespace DynamoKv.Web.RealRuns.Processes;

/// <summary>Finds unused TCP ports on this machine.</summary>
public static class FreePorts
{
    private const int FirstPort = 20_000;
    private const int LastPort = 30_000;
    private static readonly Lock AllocationLock = new();
    // Each process starts its search at a different port to avoid collisions.
    private static int _nextPort = FirstPort + (Environment.ProcessId * 97 % (LastPort - FirstPort));

    /// <summary>
    /// Finds consecutive unused ports below the ephemeral range, because an outgoing connection could take an ephemeral
    /// port before the node listens on it.
    /// </summary>
    /// <exception cref="InvalidOperationException">Not enough consecutive ports are free.</exception>
    public static int[] FindConsecutive(int count)
    {
        lock (AllocationLock)
        {
            for (var tries = 0; tries < LastPort - FirstPort; tries++)
            {
                if (_nextPort + count > LastPort)
                {
                    _nextPort = FirstPort;
                }

                var ports = Enumerable.Range(_nextPort, count).ToArray();
                _nextPort += count;
                if (ports.All(IsFree))
                {
                    return ports;
                }
            }
        }

        throw new InvalidOperationException(
            $"Cannot find {count} consecutive free ports between {FirstPort} and {LastPort}. "
            + "Stop the programs that are using these ports.");
    }

    /// <summary>Returns the consecutive ports that start at a port of the user's choice.</summary>
    /// <exception cref="RealRunException">A port is out of range or in use.</exception>
    internal static int[] Require(int first, int count)
    {
        var last = first + count - 1;
        var need = $"The nodes need ports {first} to {last}";
        if (last > IPEndPoint.MaxPort)
        {
            throw new RealRunException(
                $"{need}, but the highest port is {IPEndPoint.MaxPort}. Choose a lower --first-port.");
        }

        int[] ports = [.. Enumerable.Range(first, count)];
        return ports.SkipWhile(IsFree).ToArray() is [var taken, ..]
            ? throw new RealRunException(
                $"{need}, but port {taken} is in use. Stop the program that uses it, or choose another --first-port.")
            : ports;
    }

    private static bool IsFree(int port)
    {
        try
        {
            using var listener = new TcpListener(IPAddress.Loopback, port);
            listener.Start();
            return true;
        }
        catch (SocketException)
        {
            return false;
        }
    }
}

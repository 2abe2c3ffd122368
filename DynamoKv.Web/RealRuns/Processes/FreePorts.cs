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

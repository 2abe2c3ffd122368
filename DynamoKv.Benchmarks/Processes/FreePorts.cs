using System.Net;
using System.Net.Sockets;

namespace DynamoKv.Benchmarks.Processes;

/// <summary>Ports of this machine that can be listened on.</summary>
public static class FreePorts
{
    private const int FirstPort = 20_000;
    private const int LastPort = 30_000;
    private static readonly Lock Turn = new();
    private static int _nextPort = FirstPort + (Environment.ProcessId * 97 % (LastPort - FirstPort)); // processes begin at places of their own

    /// <summary>
    /// Ports in a row that nobody uses, below those that the system gives to outgoing connections: such a connection
    /// could take one before its node listens.
    /// </summary>
    /// <param name="count">How many.</param>
    /// <exception cref="InvalidOperationException">There are not so many.</exception>
    public static int[] InARow(int count)
    {
        lock (Turn)
        {
            for (var tries = 0; tries < LastPort - FirstPort; tries++)
            {
                if (_nextPort + count > LastPort)
                {
                    _nextPort = FirstPort;
                }

                var row = Enumerable.Range(_nextPort, count).ToArray();
                _nextPort += count;
                if (row.All(IsFree))
                {
                    return row;
                }
            }
        }

        throw new InvalidOperationException($"Cannot find {count} consecutive free ports between {FirstPort} and {LastPort}. Stop the programs that are using these ports.");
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

using System.Net;
using System.Net.Sockets;

namespace DynamoKv.Client.Transport;

/// <summary>Connects to a host's addresses with overlapping attempts, as in Happy Eyeballs (RFC 8305).</summary>
/// <remarks>
/// .NET tries one address at a time. An address that is slow to refuse, such as ::1 on Windows when a node listens only
/// on 127.0.0.1, would use up the connection timeout.
/// </remarks>
internal static class StaggeredConnector
{
    private static readonly TimeSpan AttemptDelay = TimeSpan.FromMilliseconds(100);

    public static async ValueTask<Stream> ConnectAsync(
        SocketsHttpConnectionContext context, CancellationToken cancellationToken)
    {
        var (host, port) = (context.DnsEndPoint.Host, context.DnsEndPoint.Port);
        var addresses = IPAddress.TryParse(host, out var literal)
            ? [literal]
            : await Dns.GetHostAddressesAsync(host, cancellationToken).ConfigureAwait(false);
        return await RaceAsync(addresses, (address, token) => OpenAsync(address, port, token), cancellationToken)
            .ConfigureAwait(false);
    }

    /// <summary>Returns the first connection that opens, and closes the others.</summary>
    public static async Task<Stream> RaceAsync(
        IPAddress[] addresses, Func<IPAddress, CancellationToken, Task<Stream>> open, CancellationToken cancellationToken)
    {
        using var race = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        var remaining = new Queue<IPAddress>(addresses);
        List<Task<Stream>> attempts = [];
        Exception? failure = null;
        try
        {
            while (remaining.Count + attempts.Count > 0)
            {
                if (remaining.TryDequeue(out var next))
                {
                    attempts.Add(open(next, race.Token));
                }

                var delay = Task.Delay(remaining.Count > 0 ? AttemptDelay : Timeout.InfiniteTimeSpan, race.Token);
                var first = await Task.WhenAny([.. attempts, delay]).ConfigureAwait(false);
                cancellationToken.ThrowIfCancellationRequested();
                if (first is Task<Stream> attempt && attempts.Remove(attempt) && attempt.IsCompletedSuccessfully)
                {
                    return await attempt.ConfigureAwait(false);
                }

                failure = first.Exception?.InnerException ?? failure;
            }

            throw failure ?? new SocketException((int)SocketError.HostNotFound);
        }
        finally
        {
            await race.CancelAsync().ConfigureAwait(false);
            attempts.ForEach(attempt => _ = CloseAsync(attempt));
        }
    }

    private static async Task CloseAsync(Task<Stream> attempt)
    {
        await ((Task)attempt).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (attempt.IsCompletedSuccessfully)
        {
            await attempt.Result.DisposeAsync().ConfigureAwait(false);
        }
    }

    private static async Task<Stream> OpenAsync(IPAddress address, int port, CancellationToken cancellationToken)
    {
        var socket = new Socket(SocketType.Stream, ProtocolType.Tcp) { NoDelay = true };
        try
        {
            await socket.ConnectAsync(address, port, cancellationToken).ConfigureAwait(false);
            return new NetworkStream(socket, ownsSocket: true);
        }
        catch
        {
            socket.Dispose();
            throw;
        }
    }
}

using System.Collections.Concurrent;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Authentication;
using System.Security.Cryptography.X509Certificates;

namespace DynamoKv.Tests.Client.Transport;

/// <summary>A loopback server that reads each request, sends a fixed response and closes the connection.</summary>
internal sealed class CannedResponseServer : IDisposable
{
    private readonly TcpListener _listener = new(IPAddress.Loopback, 0);
    private readonly string _response;
    private readonly X509Certificate2? _certificate;

    public CannedResponseServer(string response, X509Certificate2? certificate = null)
    {
        (_response, _certificate) = (response, certificate);
        _listener.Start();
        Address = new Uri($"{(certificate is null ? "http" : "https")}://{_listener.LocalEndpoint}");
        _ = AcceptAsync();
    }

    public Uri Address { get; }

    /// <summary>The request line and headers of each complete request.</summary>
    public ConcurrentQueue<string> Requests { get; } = new();

    public static string Format(int status, string body, string headers = "", int missingBytes = 0) =>
        $"HTTP/1.1 {status} Status\r\nConnection: close\r\n{headers}"
        + $"Content-Length: {Encoding.UTF8.GetByteCount(body) + missingBytes}\r\n\r\n{body}";

    public void Dispose() => _listener.Dispose();

    private async Task AcceptAsync()
    {
        try
        {
            while (true)
            {
                _ = ServeAsync(await _listener.AcceptSocketAsync());
            }
        }
        catch (Exception error) when (error is SocketException or InvalidOperationException)
        {
            // The test has stopped the listener.
        }
    }

    private async Task ServeAsync(Socket socket)
    {
        await using var network = new NetworkStream(socket, ownsSocket: true);
        await using var stream = _certificate is null ? (Stream)network : new SslStream(network);
        try
        {
            if (stream is SslStream tls)
            {
                await tls.AuthenticateAsServerAsync(_certificate!);
            }

            using var reader = new StreamReader(stream, Encoding.Latin1, leaveOpen: true);
            var (head, length) = (new StringBuilder(), 0);
            while (await reader.ReadLineAsync() is { Length: > 0 } line)
            {
                head.Append(line).Append('\n');
                length = line.Split(": ") is ["Content-Length", var text]
                    ? int.Parse(text, CultureInfo.InvariantCulture)
                    : length;
            }

            if (head.Length > 0 && (length == 0 || await reader.ReadBlockAsync(new char[length]) == length))
            {
                Requests.Enqueue(head.ToString());
                await stream.WriteAsync(Encoding.UTF8.GetBytes(_response));
            }
        }
        catch (Exception error) when (error is IOException or AuthenticationException)
        {
            // The client closed the connection, which the test observes on its side.
        }
    }
}

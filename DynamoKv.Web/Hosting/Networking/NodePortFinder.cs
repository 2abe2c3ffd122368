using System.Net;
using System.Net.Sockets;
using System.Text.Json;
using DynamoKv.Engine.Networking;

namespace DynamoKv.Web.Hosting.Networking;

/// <summary>
/// Discovers a server's node-to-node port from the node_port field of /api/v1/info. The default is the HTTP port plus
/// <see cref="NodeAddress.PortDistance"/>. The response cannot redirect to another host, and the peer must still
/// authenticate.
/// </summary>
public sealed class NodePortFinder : IDisposable
{
    private const int MaxResponseBytes = 64 * 1024;

    private static readonly TimeSpan DefaultTimeout = TimeSpan.FromSeconds(2);

    private readonly HttpClient _httpClient = new(new SocketsHttpHandler { AllowAutoRedirect = false, UseProxy = false, UseCookies = false })
    {
        MaxResponseContentBufferSize = MaxResponseBytes,
        Timeout = DefaultTimeout,
    };

    internal TimeSpan ResponseTimeout
    {
        get => _httpClient.Timeout;
        init => _httpClient.Timeout = value;
    }

    /// <summary>Returns the node-to-node address for a server URL such as http://127.0.0.1:8081.</summary>
    /// <exception cref="IOException">Neither the HTTP API nor the default node port is reachable.</exception>
    public async Task<string> FindAsync(string server, CancellationToken cancellation)
    {
        var address = new Uri(server);
        var (reportedPort, error) = await QueryNodePortAsync(address, cancellation);
        var port = reportedPort ?? (address.Port + NodeAddress.PortDistance);
        if (error is not null && !await CanConnectAsync(address.Host, port, cancellation))
        {
            throw new IOException(error);
        }

        return string.Create(CultureInfo.InvariantCulture, $"http://{address.Host}:{port}");
    }

    /// <inheritdoc/>
    public void Dispose() => _httpClient.Dispose();

    // The node port may be reachable even if the HTTP API is blocked or uses an untrusted certificate.
    private static async Task<bool> CanConnectAsync(string host, int port, CancellationToken cancellation)
    {
        using var socket = new TcpClient();
        try
        {
            await socket.ConnectAsync(host, port, cancellation).AsTask().WaitAsync(DefaultTimeout, cancellation);
            return true;
        }
        catch (Exception failure) when (failure is SocketException or TimeoutException or ArgumentOutOfRangeException)
        {
            return false;
        }
    }

    private static string DescribeRequestError(Uri server, HttpRequestError error) => error switch
    {
        HttpRequestError.SecureConnectionError =>
            $"The TLS handshake with {FormatOrigin(server)} failed. The server does not use TLS, or "
            + "its certificate is not trusted. Use http:// if the server does not use TLS.",
        HttpRequestError.ConnectionError or HttpRequestError.NameResolutionError or HttpRequestError.Unknown =>
            $"Cannot connect to {FormatOrigin(server)}. Check that the server is running and that the host and port are correct.",
        _ => FormatNotANodeError(server),
    };

    private static string FormatNotANodeError(Uri server) =>
        $"The server at {FormatOrigin(server)} is not a DynamoKv node. Use the address that serves the node's web pages and API.";

    private static string FormatOrigin(Uri server) => server.GetLeftPart(UriPartial.Authority);

    /// <summary>Returns the server's node port or an error. If both are null, the default port applies.</summary>
    private async Task<(int? Port, string? Why)> QueryNodePortAsync(Uri server, CancellationToken cancellation)
    {
        try
        {
            using var response = await _httpClient.GetAsync(new Uri(server, "/api/v1/info"), cancellation);
            if (!response.IsSuccessStatusCode)
            {
                return (null, response.StatusCode == HttpStatusCode.ServiceUnavailable
                    ? $"The server at {FormatOrigin(server)} is not available yet. Its /health/ready reports why."
                    : FormatNotANodeError(server));
            }

            using var info = JsonDocument.Parse(await response.Content.ReadAsByteArrayAsync(cancellation));
            return (info.RootElement.ValueKind == JsonValueKind.Object && info.RootElement.TryGetProperty("node_port", out var reportedPort)
                && reportedPort.TryGetInt32(out var port) && port is > 0 and <= ushort.MaxValue ? port : null, null);
        }
        catch (HttpRequestException failure)
        {
            return (null, DescribeRequestError(server, failure.HttpRequestError));
        }
        catch (SocketException)
        {
            return (null, DescribeRequestError(server, HttpRequestError.ConnectionError));
        }
        catch (Exception failure) when (failure is JsonException or InvalidOperationException or TaskCanceledException && !cancellation.IsCancellationRequested)
        {
            return (null, null);
        }
    }
}

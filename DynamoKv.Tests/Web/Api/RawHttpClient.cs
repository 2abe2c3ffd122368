using System.Net.Sockets;

namespace DynamoKv.Tests.Api;

/// <summary>
/// Sends raw HTTP requests, one per connection. Client libraries would resolve ".." and re-encode the path.
/// </summary>
internal sealed class RawHttpClient(Uri server) : IDisposable
{
    private readonly CancellationTokenSource _timeout = new(Eventually.Timeout);

    public async Task<BufferedResponse> SendAsync(string method, string target, string? text = null)
    {
        var bytes = Encoding.UTF8.GetBytes(text ?? "");
        var response = await ExchangeAsync(method, target, $"Content-Type: text/plain\r\nContent-Length: {bytes.Length}", bytes);
        var split = response.AsSpan().IndexOf("\r\n\r\n"u8);
        var head = Encoding.ASCII.GetString(response, 0, split).Split("\r\n");
        var headers = head.Skip(1).Select(line => line.Split(": ", 2)).ToDictionary(pair => pair[0], pair => pair[1], StringComparer.OrdinalIgnoreCase);
        return new BufferedResponse(ParseStatus(head[0]), headers.GetValueOrDefault("Content-Type"), response[(split + 4)..], headers);
    }

    public async Task<int> GetStatusAsync(string method, string target, string header) =>
        ParseStatus(Encoding.ASCII.GetString(await ExchangeAsync(method, target, header, [])).Split("\r\n")[0]);

    /// <summary>Sends an arbitrary request. Returns its status, or 0 if the server closed the connection.</summary>
    public async Task<int> SendArbitraryRequestAsync(string method, string target, string headers, string body)
    {
        var bytes = Encoding.UTF8.GetBytes(body);
        try
        {
            var response = await ExchangeAsync(method, target, $"{headers}\r\nContent-Length: {bytes.Length}", bytes);
            return response.Length == 0 ? 0 : ParseStatus(Encoding.ASCII.GetString(response).Split("\r\n")[0]);
        }
        catch (IOException)
        {
            return 0;
        }
    }

    public async Task<int> GetStatusAsync(string method, string target) =>
        await GetStatusAsync(method, target, "Accept: */*");

    public void Dispose() => _timeout.Dispose();

    /// <summary>Sends the text unchanged and returns the complete response.</summary>
    public async Task<string> SendRawAsync(string request) => Encoding.UTF8.GetString(await ExchangeAsync(Encoding.UTF8.GetBytes(request)));

    private Task<byte[]> ExchangeAsync(string method, string target, string headers, byte[] body) => ExchangeAsync(
        [.. Encoding.Latin1.GetBytes($"{method} {target} HTTP/1.1\r\nHost: {server.Authority}\r\nConnection: close\r\n{headers}\r\n\r\n"), .. body]);

    private async Task<byte[]> ExchangeAsync(byte[] request)
    {
        using var connection = new TcpClient();
        await connection.ConnectAsync(server.Host, server.Port, _timeout.Token);
        var stream = connection.GetStream();
        await stream.WriteAsync(request, _timeout.Token);
        using var response = new MemoryStream();
        try
        {
            await stream.CopyToAsync(response, _timeout.Token);
        }
        catch (IOException) when (response.Length > 0)
        {
            // The server may close the connection after responding, without reading the rest of the request.
        }

        return response.ToArray();
    }

    private static int ParseStatus(string line) => int.Parse(line.Split(' ')[1], CultureInfo.InvariantCulture);
}

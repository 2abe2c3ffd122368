using System.Collections.Concurrent;
using System.Text.RegularExpressions;

namespace DynamoKv.Benchmarks.Classrooms.Pages;

/// <summary>One device: its connections, its cache of files, its local storage and the size of its pictures.</summary>
/// <param name="server">The server URL, without a trailing slash.</param>
internal sealed partial class SimulatedBrowser(string server, (int Width, int Height) pictureSize) : IDisposable
{
    private const int ConnectionCount = 6;

    private readonly ConcurrentDictionary<string, bool> _cachedFiles = new(StringComparer.Ordinal);

    public string Server => server;

    public (int Width, int Height) PictureSize => pictureSize;

    public ConcurrentDictionary<string, string> LocalStorage { get; } = new(StringComparer.Ordinal);

    public HttpClient Http { get; } = new(new SocketsHttpHandler
    {
        MaxConnectionsPerServer = ConnectionCount,
        PooledConnectionIdleTimeout = Timeout.InfiniteTimeSpan,
        UseProxy = false,
    });

    /// <summary>Loads a page with its styles and scripts, and starts its circuit.</summary>
    public async Task<OpenPage> OpenAsync(string path)
    {
        var html = await Http.GetStringAsync(server + path);
        await Task.WhenAll(FileRegex().Matches(html).Select(file => LoadFileAsync(file.Groups[1].Value)));
        return new OpenPage(this, path, html);
    }

    /// <summary>Downloads a file unless it is cached. The file stays compressed, because nothing reads it.</summary>
    public async Task LoadFileAsync(string path)
    {
        if (_cachedFiles.TryAdd(path, true))
        {
            using var request = new HttpRequestMessage(HttpMethod.Get, $"{server}/{path}");
            request.Headers.AcceptEncoding.ParseAdd("gzip");
            using var response = await Http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead);
            await response.EnsureSuccessStatusCode().Content.CopyToAsync(Stream.Null);
        }
    }

    public void Dispose() => Http.Dispose();

    [GeneratedRegex("<(?:link|script) [^>]*(?:href|src)=\"([^\":]+)\"")]
    private static partial Regex FileRegex();
}

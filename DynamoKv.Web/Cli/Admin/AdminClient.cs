// The HTTP client that the admin commands use, and the exceptions that it throws.
using System.Net;
using System.Net.Http.Headers;
using System.Net.Sockets;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;
using DynamoKv.Engine.Networking.Handshakes;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Sessions.Hosting;

namespace DynamoKv.Web.Cli.Admin;

/// <summary>Thrown when the server cannot be reached. The request may or may not have taken effect.</summary>
internal sealed class ServerUnreachableException(string message) : Exception(message)
{
    /// <summary>True if no connection was established, so the request had no effect.</summary>
    public bool WasNeverConnected { get; init; }
}

/// <summary>Thrown when the server rejects a request or returns an unusable response.</summary>
internal sealed class RequestRejectedException(string message) : Exception(message)
{
    /// <summary>The status with which the server rejected the request, if it did.</summary>
    public HttpStatusCode? Status { get; init; }
}

/// <summary>
/// The HTTP client that the admin commands use to call a server's API. The access token is sent only in a header, and
/// redirects are not followed, so the token cannot leak to another host. It posts only to a supported release.
/// </summary>
internal sealed class AdminClient : IDisposable
{
    public const string DefaultUrl = "http://127.0.0.1:8081";

    public const string UrlEnvironmentVariable = "DYNAMOKV_URL";

    public const string TokenEnvironmentVariable = ExampleRequests.TokenVariable;

    public static readonly TimeSpan DefaultTimeout = TimeSpan.FromSeconds(30);

    private readonly AdminConnectionOptions _options;
    private readonly string? _token;
    private readonly HttpClient _httpClient;
    private string[] _candidates;
    private bool _hasResponded;
    private bool _isReleaseSupported;

    public AdminClient(string? url, string? token, AdminConnectionOptions? options = null)
    {
        _options = options ?? AdminConnectionOptions.Default;
        _token = token;
        _candidates = ParseUrls(url);
        Url = _candidates[0];
        _httpClient = new HttpClient(_options.CreateHandler())
        {
            Timeout = System.Threading.Timeout.InfiniteTimeSpan, // Only non-streaming requests have a timeout.
        };
        if (!string.IsNullOrEmpty(token))
        {
            _httpClient.DefaultRequestHeaders.Authorization = AuthenticationHeaderValue.TryParse("Bearer " + token, out var header)
                ? header
                : throw new SettingException("The access token contains invalid characters.");
        }
    }

    /// <summary>The server that receives the requests. If there are several, the first request selects one.</summary>
    public string Url { get; private set; }

    public TimeSpan Timeout => _options.Timeout;

    /// <summary>Receives a note if the selected server is not the first one.</summary>
    public TextWriter Notes { get; init; } = TextWriter.Null;

    /// <summary>Parses the value of --url, which lists servers separated by commas.</summary>
    /// <param name="source">The option or environment variable that an error message names.</param>
    public static string[] ParseUrls(string? urls, string source = "--url") =>
        urls is null ? [DefaultUrl] : [.. urls.Split(',').Select(url => NormalizeUrl(url.Trim(), urls, source))];

    /// <summary>Validates a server's URL, and returns its authority and base path.</summary>
    /// <param name="optionValue">The whole list of URLs, for the error message.</param>
    private static string NormalizeUrl(string url, string optionValue, string source)
    {
        if (!Uri.TryCreate(url, UriKind.Absolute, out var address)
            || address.Scheme is not ("http" or "https")
            || address.UserInfo.Length > 0)
        {
            throw new SettingException(
                $"Invalid value '{RedactCredentials(optionValue)}' for {source}. Expected a URL such as {DefaultUrl}.");
        }

        // A path is the server's base path behind a reverse proxy, unless it is a route or page such as /cluster.
        var basePath = ReservedPaths.Contains(address.AbsolutePath) ? "" : address.AbsolutePath;
        return address.GetLeftPart(UriPartial.Authority) + basePath.TrimEnd('/');
    }

    /// <summary>Creates a client for another server with the same token. The caller must dispose it.</summary>
    public AdminClient WithUrl(string url) => new(url, _token, _options);

    public Task<JsonElement> GetAsync(string path, params (string Name, string Value)[] headers) =>
        SendAsync(HttpMethod.Get, path, null, json => JsonElement.Parse(json), headers);

    public Task<T?> GetAsync<T>(string path, JsonTypeInfo<T> type, params (string Name, string Value)[] headers) =>
        SendAsync(HttpMethod.Get, path, null, json => JsonSerializer.Deserialize(json, type), headers);

    public async Task<JsonElement> PostAsync(string path, object? body)
    {
        await RequireSupportedReleaseAsync();
        return await PostToAnyReleaseAsync(path, body);
    }

    /// <summary>Posts a request that changes neither keys nor members, and so is safe on an older server.</summary>
    public Task<JsonElement> PostToAnyReleaseAsync(string path, object? body) => SendAsync(
        HttpMethod.Post, path,
        body is null ? null : new StringContent(JsonSerializer.Serialize(body), Encoding.UTF8, "application/json"),
        json => JsonElement.Parse(json));

    /// <summary>
    /// Refuses a server that is too old. It would accept the same requests, but may ignore the parts that make a
    /// change safe.
    /// </summary>
    /// <exception cref="RequestRejectedException">The server is too old, or does not report its version.</exception>
    public async Task RequireSupportedReleaseAsync()
    {
        if (_isReleaseSupported)
        {
            return;
        }

        var info = await GetAsync("/api/v1/info");
        if (info.ValueKind != JsonValueKind.Object || !info.TryGetProperty("version", out var version)
            || !Version.TryParse(version.ToString().Split('-')[0], out var release))
        {
            throw new RequestRejectedException(
                $"{Url} does not report its version, so nothing was changed. Check that the URL points to a "
                + "DynamoKv server.");
        }

        if (release < UnsupportedReleaseException.OldestRelease)
        {
            throw new RequestRejectedException(
                $"{Url} runs DynamoKv {release}, but this command needs {UnsupportedReleaseException.OldestRelease} "
                + "or later. Nothing was changed. Upgrade the cluster first, or run the command with the server's "
                + $"version. See '{UnsupportedReleaseException.ManualSection}' in the manual.");
        }

        _isReleaseSupported = true;
    }

    /// <summary>Gets a response without buffering its body. The caller must dispose the response.</summary>
    public async Task<HttpResponseMessage> GetStreamingAsync(string path, params (string Name, string Value)[] headers)
    {
        await SelectServerAsync();
        using var request = new HttpRequestMessage(HttpMethod.Get, BuildUri(path));
        Array.ForEach(headers, header => request.Headers.Add(header.Name, header.Value));
        var response = await TranslateNetworkErrorsAsync(() => _httpClient.SendAsync(request, HttpCompletionOption.ResponseHeadersRead));
        if (response.IsSuccessStatusCode)
        {
            return response;
        }

        using (response)
        {
            throw await CreateRejectionExceptionAsync(response);
        }
    }

    /// <summary>Posts a body, and returns the response's text. Only an explicit timeout limits the wait.</summary>
    public async Task<string> UploadAsync(string path, HttpContent body)
    {
        await RequireSupportedReleaseAsync();
        using var timeout = _options.IsTimeoutExplicit ? new CancellationTokenSource(Timeout) : null;
        using var response = await TranslateNetworkErrorsAsync(
            () => _httpClient.PostAsync(BuildUri(path), body, timeout?.Token ?? CancellationToken.None));
        return response.IsSuccessStatusCode
            ? await response.Content.ReadAsStringAsync()
            : throw await CreateRejectionExceptionAsync(response);
    }

    public void Dispose() => _httpClient.Dispose();

    /// <summary>Masks the user name and password without parsing the URL, which may be malformed.</summary>
    private static string RedactCredentials(string url)
    {
        var end = url.LastIndexOf('@');
        var scheme = url.IndexOf("://", StringComparison.Ordinal);
        var start = scheme > 0 && url[..scheme].All(char.IsAsciiLetter) ? scheme + "://".Length : 0;
        return end < 0 ? url : $"{url[..start]}***{url[end..]}";
    }

    /// <summary>Skips canonicalization, so the keys "." and ".." are not treated as relative paths.</summary>
    private Uri BuildUri(string path) =>
        new(Url + path, new UriCreationOptions { DangerousDisablePathAndQueryCanonicalization = true });

    // Probes first, because a command that timed out may have taken effect and must not be repeated elsewhere.
    private async Task SelectServerAsync()
    {
        (var candidates, _candidates) = (_candidates, []);
        if (candidates.Length <= 1)
        {
            return;
        }

        // The short probes come first, so that a long --timeout does not delay the failover from a frozen server.
        var (selected, errors) = await ProbeAsync(candidates, _options.ShortConnectTimeout);
        if (selected is null && _options.ConnectTimeout > _options.ShortConnectTimeout)
        {
            (selected, errors) = await ProbeAsync(candidates, _options.ConnectTimeout);
        }

        if (selected != Url)
        {
            Url = selected ?? throw new ServerUnreachableException(string.Join(Environment.NewLine, errors))
            {
                WasNeverConnected = true,
            };
            await Notes.WriteLineAsync($"{errors[0]} Using {Url} instead.");
        }
    }

    /// <summary>Selects the first server that is ready, or else the first one that responds.</summary>
    private async Task<(string? Selected, List<string> Errors)> ProbeAsync(string[] candidates, TimeSpan timeout)
    {
        var errors = new List<string>();
        string? responding = null;
        foreach (var url in candidates)
        {
            try
            {
                using var probe = new AdminClient(url, _token, _options with { Timeout = timeout });
                await probe.GetAsync("/health/ready");
                return (url, errors);
            }
            catch (Exception error) when (error is ServerUnreachableException or RequestRejectedException)
            {
                errors.Add(error.Message);
                responding ??= error is RequestRejectedException ? url : null;
            }
        }

        return (responding, errors);
    }

    private async Task<T> SendAsync<T>(
        HttpMethod method, string path, HttpContent? body, Func<byte[], T> parse,
        params (string Name, string Value)[] headers)
    {
        await SelectServerAsync();
        using var timeout = new CancellationTokenSource(_options.Timeout);
        using var request = new HttpRequestMessage(method, BuildUri(path)) { Content = body };
        request.Headers.Accept.ParseAdd("application/json");
        Array.ForEach(headers, header => request.Headers.Add(header.Name, header.Value));
        using var response = await TranslateNetworkErrorsAsync(() => _httpClient.SendAsync(request, timeout.Token));
        if (!response.IsSuccessStatusCode)
        {
            throw await CreateRejectionExceptionAsync(response);
        }

        try
        {
            return parse(await TranslateNetworkErrorsAsync(() => response.Content.ReadAsByteArrayAsync(timeout.Token)));
        }
        catch (JsonException)
        {
            throw new RequestRejectedException(
                $"The response from {Url} is not JSON. Check that the URL points to a DynamoKv server.");
        }
    }

    private async Task<T> TranslateNetworkErrorsAsync<T>(Func<Task<T>> send)
    {
        try
        {
            var result = await send();
            _hasResponded = true;
            return result;
        }
        catch (OperationCanceledException canceled)
        {
            var waited = canceled.InnerException is TimeoutException ? _options.ConnectTimeout : _options.Timeout;
            throw new ServerUnreachableException($"{Url} did not respond within {waited.TotalSeconds:0.#} s.");
        }
        catch (Exception error) when (error is HttpRequestException or IOException or SocketException)
        {
            var cause = (error.InnerException ?? error).Message.TrimEnd('.');
            throw new ServerUnreachableException(_hasResponded
                ? $"The connection to {Url} was lost: {cause}."
                : $"Cannot connect to {Url}: {cause}.{GetConnectionHint(error)}")
            {
                WasNeverConnected = (error as HttpRequestException)?.HttpRequestError is HttpRequestError.ConnectionError
                    or HttpRequestError.NameResolutionError or HttpRequestError.SecureConnectionError,
            };
        }
    }

    private string GetConnectionHint(Exception error) => (error as HttpRequestException)?.HttpRequestError switch
    {
        HttpRequestError.SecureConnectionError =>
            " Specify a trusted certificate with --ca <file>, or use http:// if the server does not use TLS.",
        HttpRequestError.ResponseEnded when new Uri(Url).Scheme == Uri.UriSchemeHttp =>
            " Use https:// if the server uses TLS.",
        _ => "",
    };

    private static async Task<RequestRejectedException> CreateRejectionExceptionAsync(HttpResponseMessage response) =>
        new(await FormatErrorMessageAsync(response)) { Status = response.StatusCode };

    // The server's error message is the same for every client, so add a hint for command-line users.
    private static async Task<string> FormatErrorMessageAsync(HttpResponseMessage response) => await ReadErrorMessageAsync(response)
        + (response.StatusCode == HttpStatusCode.Unauthorized
            ? $" Provide the access token with --token-file <file> or the {TokenEnvironmentVariable} environment variable."
            : "");

    /// <summary>Returns the error message in the body, or describes the HTTP status if there is none.</summary>
    private static async Task<string> ReadErrorMessageAsync(HttpResponseMessage response)
    {
        try
        {
            using var problem = JsonDocument.Parse(await response.Content.ReadAsByteArrayAsync());
            return problem.RootElement.GetProperty("error").GetString() ?? "";
        }
        catch (Exception error) when (error is JsonException or KeyNotFoundException or InvalidOperationException or HttpRequestException)
        {
            return
                $"The server responded with {(int)response.StatusCode} {response.ReasonPhrase}. "
                + "Check that --url specifies the client port and not the node-to-node port.";
        }
    }
}

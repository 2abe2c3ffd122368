using System.Buffers;
using DynamoKv.Client.Retries;

namespace DynamoKv.Client.Transport;

/// <summary>One HTTP request and as much of its response as arrived.</summary>
/// <remarks>The body is held in a pooled buffer, except that a value is read into an array of its own.</remarks>
internal sealed class HttpExchange(Uri node, TimeProvider time) : IDisposable
{
    private const int MinBufferBytes = 4 * 1024;
    private const int MaxInitialBufferBytes = 4 * 1024 * 1024;
    private const int MaxBodyBytes = 1024 * 1024 * 1024;

    private HttpResponseMessage? _response;
    private byte[] _buffer = [];
    private bool _isPooled;
    private int _length;

    public Uri Node => node;

    public ReadProgress? Progress { get; init; }

    public int? Status => (int?)_response?.StatusCode;

    public ReadOnlySpan<byte> Body => _buffer.AsSpan(0, _length);

    /// <summary>True if the server applied "Prefer: return=minimal", so the body is a value instead of JSON.</summary>
    public bool IsShort { get; private set; }

    public string? ContentType =>
        _response is not null && _response.Content.Headers.NonValidated.TryGetValues("Content-Type", out var values)
            ? values.ToString()
            : null;

    /// <summary>The reason why the response is missing or incomplete, or null if all of it arrived.</summary>
    public Exception? Failure { get; private set; }

    /// <summary>True if connecting failed, and no earlier or later attempt can have sent the request body.</summary>
    public bool IsUnsent { get; private set; }

    public string? Details => Failure is null ? GetHeader(NodeRequests.DetailsHeader) : null;

    public TimeSpan? RetryAfter => _response?.Headers.RetryAfter switch
    {
        { Delta: { } delay } => delay,
        { Date: { } date } => TimeSpan.FromTicks(Math.Max(0, (date - time.GetUtcNow()).Ticks)),
        _ => null,
    };

    /// <summary>Sends the request. Network errors are stored in <see cref="Failure"/> instead of thrown.</summary>
    public async Task RunAsync(HttpClient http, HttpRequestMessage request, CancellationToken cancellationToken)
    {
        var content = request.Content as SendOnceContent;
        try
        {
            _response = await http.SendAsync(request, HttpCompletionOption.ResponseHeadersRead, cancellationToken)
                .ConfigureAwait(false);
            Progress?.HasResponseStarted = true;
            var stream = await _response.Content.ReadAsStreamAsync(cancellationToken).ConfigureAwait(false);

            // Either header suffices, so that a value is not parsed as a JSON response if a proxy hides the other.
            IsShort = (GetHeader("Preference-Applied") ?? GetHeader(ShortResponseReader.KeyHeader)) is not null;

            // The length is only a hint, because a browser reports it for the compressed body. One more byte lets the
            // last read find the end.
            var size = (int)Math.Min(_response.Content.Headers.ContentLength ?? 0, MaxInitialBufferBytes) + 1;
            ReplaceBuffer(IsShort ? GC.AllocateUninitializedArray<byte>(size) : Rent(size), isPooled: !IsShort);
            while (await stream.ReadAsync(GetFreeSpace(), cancellationToken).ConfigureAwait(false) is > 0 and var count)
            {
                _length += count;
            }
        }
        catch (Exception error) when (error is not ObjectDisposedException)
        {
            // An application's handlers can throw any exception, even after the request was sent.
            cancellationToken.ThrowIfCancellationRequested();
            Failure = error;
            IsUnsent = content?.TryClaim() != false && _response is null && ExchangeErrors.IsConnectFailure(error);
        }
    }

    public string? GetHeader(string name) =>
        _response is not null && _response.Headers.NonValidated.TryGetValues(name, out var values)
            ? values.ToString()
            : null;

    /// <summary>Returns the fields of the body, or null if it is incomplete or malformed.</summary>
    public ResponseFields? ParseBody() => Failure is null ? ResponseFields.Parse(Body, isBatchLine: false) : null;

    /// <summary>Returns the body in memory that stays valid after the exchange is disposed.</summary>
    public ReadOnlyMemory<byte> KeepBody() => _isPooled ? Body.ToArray() : _buffer.AsMemory(0, _length);

    public void Dispose()
    {
        _response?.Dispose();
        ReplaceBuffer([], isPooled: false);
        _length = 0;
    }

    private static byte[] Rent(int size) => ArrayPool<byte>.Shared.Rent(Math.Max(size, MinBufferBytes));

    private void ReplaceBuffer(byte[] buffer, bool isPooled)
    {
        if (_isPooled)
        {
            ArrayPool<byte>.Shared.Return(_buffer);
        }

        (_buffer, _isPooled) = (buffer, isPooled);
    }

    private Memory<byte> GetFreeSpace()
    {
        if (_length == _buffer.Length)
        {
            var larger = _length < MaxBodyBytes
                ? Rent(_length * 2)
                : throw new HttpIOException(HttpRequestError.ConfigurationLimitExceeded, "The response exceeds 1 GiB.");
            Body.CopyTo(larger);
            ReplaceBuffer(larger, isPooled: true);
        }

        return _buffer.AsMemory(_length);
    }
}

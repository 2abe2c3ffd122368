namespace DynamoKv.Web.Api.Http.Bodies;

/// <summary>
/// A request body that is read from the network, except that <see cref="SpoolAsync"/> copies it to a temporary file
/// while a batch cannot proceed. That happens when the client or a proxy does not read responses until it has sent the
/// whole request. Not thread-safe.
/// </summary>
/// <remarks>
/// The files are in the data folder, because a container's temporary folder may be in memory. Buffering the responses
/// instead would be unsafe, because a 30-byte line can produce a 1 MiB response.
/// </remarks>
internal sealed partial class SpooledBodyStream(Stream body, SpoolSpace space, ILogger log) : BodyStream
{
    private const int ChunkBytes = 64 * 1024;

    private FileStream? _file;
    private long _bytesWritten, _bytesRead;
    private byte[]? _chunkBuffer;
    // The network read whose result comes after the spooled data: a chunk, the end of the body or an error.
    private Task<Memory<byte>>? _pendingRead;
    private bool _hasWarned;

    public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
        _bytesRead < _bytesWritten ? ReadFileAsync(buffer, cancellationToken)
        : _pendingRead is not null ? ReadPendingAsync(_pendingRead, buffer)
        : body.ReadAsync(buffer, cancellationToken);

    /// <summary>Spools incoming data until the given task completes, the body ends, or space runs out.</summary>
    public async Task SpoolAsync(Task until, CancellationToken cancellation)
    {
        if (_pendingRead?.Exception?.InnerException is { } error)
        {
            WarnOnce(error.Message); // An earlier read failed, but the client is still connected.
        }

        while (!until.IsCompleted)
        {
            _pendingRead ??= ReceiveAsync(cancellation);
            await Task.WhenAny(_pendingRead, until);
            if (!_pendingRead.IsCompletedSuccessfully || await _pendingRead is not { IsEmpty: false } chunk || !await TryAppendAsync(chunk))
            {
                return;
            }

            _pendingRead = null;
        }
    }

    /// <summary>Releases the spool space and waits for any pending read, which the caller must cancel first.</summary>
    public override async ValueTask DisposeAsync()
    {
        CloseFile();
        await (_pendingRead ?? Task.CompletedTask).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await base.DisposeAsync();
    }

    private async Task<Memory<byte>> ReceiveAsync(CancellationToken cancellation)
    {
        _chunkBuffer ??= new byte[ChunkBytes];
        return _chunkBuffer.AsMemory(0, await body.ReadAsync(_chunkBuffer, cancellation));
    }

    private async ValueTask<bool> TryAppendAsync(ReadOnlyMemory<byte> chunk)
    {
        if (!space.TryReserve(chunk.Length))
        {
            WarnOnce("the limit DynamoKv:Limits:MaxBatchSpoolMebibytes was reached");
            return false;
        }

        try
        {
            _file ??= space.CreateFile();
            if (!space.HasEnoughFreeSpace)
            {
                throw new IOException("the disk is nearly full");
            }

            await RandomAccess.WriteAsync(_file.SafeFileHandle, chunk, _bytesWritten);
            _bytesWritten += chunk.Length;
            return true;
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException)
        {
            space.Release(chunk.Length);
            WarnOnce(problem.Message);
            return false;
        }
    }

    private async ValueTask<int> ReadFileAsync(Memory<byte> buffer, CancellationToken cancellation)
    {
        // A failed write may have left extra bytes in the file.
        var wanted = (int)Math.Min(buffer.Length, _bytesWritten - _bytesRead);
        var count = await RandomAccess.ReadAsync(_file!.SafeFileHandle, buffer[..wanted], _bytesRead, cancellation);
        _bytesRead += count;
        if (_bytesRead == _bytesWritten)
        {
            CloseFile();
        }

        return count;
    }

    private async ValueTask<int> ReadPendingAsync(Task<Memory<byte>> next, Memory<byte> buffer)
    {
        var chunk = await next;
        var count = Math.Min(chunk.Length, buffer.Length);
        chunk[..count].CopyTo(buffer);
        _pendingRead = count < chunk.Length ? Task.FromResult(chunk[count..]) : null;
        return count;
    }

    private void CloseFile()
    {
        _file?.Dispose();
        space.Release(_bytesWritten);
        (_file, _bytesWritten, _bytesRead) = (null, 0, 0);
    }

    private void WarnOnce(string reason)
    {
        if (!_hasWarned)
        {
            _hasWarned = true;
            Stalled(log, reason);
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message =
        "The server cannot buffer more of a batch request ({Reason}). The batch stalls if it passes through nginx or "
        + "if the client does not read responses while sending. In that case, send smaller batches or use "
        + "/api/v1/import.")]
    private static partial void Stalled(ILogger log, string reason);
}

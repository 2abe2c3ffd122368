namespace DynamoKv.Web.Api;

/// <summary>
/// A body that can be taken from its client ahead of its reader, into a temporary file: many clients read no answer before
/// they have sent all (docs/adr/0036). One caller at a time.
/// </summary>
internal sealed partial class SpooledBody(Stream body, SpoolSpace space, ILogger log) : BodyStream
{
    private const int PieceBytes = 64 * 1024;

    private FileStream? _file;
    private long _written, _read;
    private byte[]? _piece;
    private Task<Memory<byte>>? _next; // what follows the file: a piece, the body's end or its failure
    private bool _hasWarned;

    public override ValueTask<int> ReadAsync(Memory<byte> buffer, CancellationToken cancellationToken = default) =>
        _read < _written ? ReadFileAsync(buffer, cancellationToken)
        : _next is not null ? ReadNextAsync(_next, buffer)
        : body.ReadAsync(buffer, cancellationToken);

    /// <summary>Takes what the client sends until the reader can go on, the body ends, or there is no space.</summary>
    public async Task SpoolAsync(Task until, CancellationToken cancellation)
    {
        if (_next?.Exception?.InnerException is { } broken)
        {
            Warn(broken.Message); // it broke at an earlier call, and its client is still there
        }

        while (!until.IsCompleted)
        {
            _next ??= ReceiveAsync(cancellation);
            await Task.WhenAny(_next, until);
            if (!_next.IsCompletedSuccessfully || await _next is not { IsEmpty: false } piece || !await TryAppendAsync(piece))
            {
                return;
            }

            _next = null;
        }
    }

    /// <summary>Frees its space, and waits for a read that is under way: cancel that first.</summary>
    public override async ValueTask DisposeAsync()
    {
        CloseFile();
        await (_next ?? Task.CompletedTask).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await base.DisposeAsync();
    }

    private async Task<Memory<byte>> ReceiveAsync(CancellationToken cancellation)
    {
        _piece ??= new byte[PieceBytes];
        return _piece.AsMemory(0, await body.ReadAsync(_piece, cancellation));
    }

    private async ValueTask<bool> TryAppendAsync(Memory<byte> piece)
    {
        if (!space.TryTake(piece.Length))
        {
            Warn("the limit DynamoKv:Limits:MaxBatchSpoolMebibytes was reached");
            return false;
        }

        try
        {
            _file ??= space.CreateFile();
            if (!space.HasReserve)
            {
                throw new IOException("the disk is nearly full");
            }

            await RandomAccess.WriteAsync(_file.SafeFileHandle, piece, _written);
            _written += piece.Length;
            return true;
        }
        catch (Exception problem) when (problem is IOException or UnauthorizedAccessException or ArgumentException) // the last: a share of Windows is no drive
        {
            space.GiveBack(piece.Length);
            Warn(problem.Message);
            return false;
        }
    }

    private async ValueTask<int> ReadFileAsync(Memory<byte> buffer, CancellationToken cancellation)
    {
        var wanted = (int)Math.Min(buffer.Length, _written - _read); // a write that failed may have left more
        var count = await RandomAccess.ReadAsync(_file!.SafeFileHandle, buffer[..wanted], _read, cancellation);
        _read += count;
        if (_read == _written)
        {
            CloseFile();
        }

        return count;
    }

    private async ValueTask<int> ReadNextAsync(Task<Memory<byte>> next, Memory<byte> buffer)
    {
        var piece = await next;
        var count = Math.Min(piece.Length, buffer.Length);
        piece[..count].CopyTo(buffer);
        _next = count < piece.Length ? Task.FromResult(piece[count..]) : null;
        return count;
    }

    private void CloseFile()
    {
        _file?.Dispose();
        space.GiveBack(_written);
        (_file, _written, _read) = (null, 0, 0);
    }

    private void Warn(string reason)
    {
        if (!_hasWarned)
        {
            _hasWarned = true;
            Stalled(log, reason);
        }
    }

    [LoggerMessage(Level = LogLevel.Warning, Message =
        "A batch is stalled because the client is not reading responses and the server cannot buffer more of the "
        + "request ({Reason}). The client must read responses while sending, send smaller batches, or use "
        + "/api/v1/import.")]
    private static partial void Stalled(ILogger log, string reason);
}

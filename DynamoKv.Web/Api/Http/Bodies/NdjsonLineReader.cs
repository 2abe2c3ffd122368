using System.Buffers;
using System.IO.Pipelines;
using System.Runtime.CompilerServices;

namespace DynamoKv.Web.Api.Http.Bodies;

/// <summary>
/// Reads NDJSON lines from a stream with bounded memory. The encoding is UTF-8 unless a byte order mark specifies
/// another. All lines must use the same terminator as the first line.
/// </summary>
internal sealed class NdjsonLineReader(Stream stream, int maxLineBytes)
{
    private const int ReadBufferSize = 32 * 1024;
    private const int MaxPreambleLength = 4;
    private const byte LineFeed = (byte)'\n';
    private const byte CarriageReturn = (byte)'\r';

    // JSON allows no raw control character, so a line with a damaged character is rejected instead of altered.
    private static readonly DecoderReplacementFallback DamageMarker = new("\u001A");

    private PipeReader? _reader;
    private ReadOnlySequence<byte> _unconsumed;
    private long _searchedBytes; // Avoids rescanning a long line for its terminator after each read.
    private byte? _lineTerminator;
    private bool _isEndOfStream, _isSkippingLongLine;

    /// <summary>The 1-based number of the last line returned. Blank lines are counted.</summary>
    public long LineNumber { get; private set; }

    /// <summary>True to report a line that is too long before its end arrives. The caller must then stop.</summary>
    public bool ReportsLongLineAtOnce { get; init; }

    /// <summary>
    /// Yields each nonblank line without its terminator, or null for a line that is too long. A line is valid only
    /// until the next line is requested.
    /// </summary>
    public async IAsyncEnumerable<ReadOnlyMemory<byte>?> ReadAsync([EnumeratorCancellation] CancellationToken cancellation)
    {
        while (await FillBufferAsync(cancellation))
        {
            while (TryTake(out var line))
            {
                yield return line;
            }
        }
    }

    /// <summary>Returns false at the end of the stream.</summary>
    public async ValueTask<bool> FillBufferAsync(CancellationToken cancellation)
    {
        if (_isEndOfStream)
        {
            return false;
        }

        if (_reader is null)
        {
            _reader = await OpenAsync(stream, cancellation);
        }
        else
        {
            _isSkippingLongLine |= _unconsumed.Length > maxLineBytes;
            // The last byte may be the first half of a CRLF.
            var consumed = !_isSkippingLongLine ? _unconsumed.Start : _lineTerminator is null ? _unconsumed.GetPosition(_unconsumed.Length - 1) : _unconsumed.End;
            _reader.AdvanceTo(consumed, _unconsumed.End);
            _searchedBytes = _isSkippingLongLine ? 0 : _searchedBytes;
        }

        var read = await _reader.ReadAsync(cancellation);
        (_unconsumed, _isEndOfStream) = (read.Buffer, read.IsCompleted);
        _lineTerminator ??= DetectLineTerminator(_unconsumed.Slice(_searchedBytes), _isEndOfStream);
        return true;
    }

    /// <summary>
    /// Takes the next buffered line, or returns false if no complete line is buffered. The line is null if it is too
    /// long, and is valid only until the next read.
    /// </summary>
    public bool TryTake(out ReadOnlyMemory<byte>? line)
    {
        line = null;
        while (TryTakeLine(out var bytes))
        {
            LineNumber++;
            if (_isSkippingLongLine || bytes.Length > maxLineBytes)
            {
                _isSkippingLongLine = false;
                return true;
            }

            if (!IsBlank(bytes))
            {
                line = bytes.IsSingleSegment ? bytes.First : bytes.ToArray();
                return true;
            }
        }

        if (!_isSkippingLongLine || !(_isEndOfStream || ReportsLongLineAtOnce))
        {
            return false;
        }

        _isSkippingLongLine = false; // The line is too long, and no terminator has arrived.
        LineNumber++;
        return true;
    }

    /// <summary>Opens a reader that skips the byte order mark and transcodes the stream to UTF-8.</summary>
    private static async ValueTask<PipeReader> OpenAsync(Stream stream, CancellationToken cancellation)
    {
        var reader = PipeReader.Create(stream, new StreamPipeReaderOptions(bufferSize: ReadBufferSize, leaveOpen: true));
        while (true)
        {
            var read = await reader.ReadAsync(cancellation);
            var start = read.Buffer.Slice(0, Math.Min(read.Buffer.Length, MaxPreambleLength)).ToArray();
            if (!read.IsCompleted && start.Length < MaxPreambleLength && !start.Contains(LineFeed))
            {
                reader.AdvanceTo(read.Buffer.Start, read.Buffer.End);
                continue;
            }

            using var text = new StreamReader(new MemoryStream(start));
            _ = text.Peek();
            var preamble = text.CurrentEncoding.GetPreamble();
            reader.AdvanceTo(read.Buffer.GetPosition(start.AsSpan().StartsWith(preamble) ? preamble.Length : 0));
            if (text.CurrentEncoding is UTF8Encoding)
            {
                return reader;
            }

            var source = Encoding.GetEncoding(
                text.CurrentEncoding.CodePage, EncoderFallback.ExceptionFallback, DamageMarker);
            return PipeReader.Create(
                Encoding.CreateTranscodingStream(reader.AsStream(leaveOpen: true), source, Encoding.UTF8));
        }
    }

    /// <summary>
    /// Detects the line terminator, or returns null if more data is needed. CR is the terminator only if no LF follows
    /// it.
    /// </summary>
    private static byte? DetectLineTerminator(ReadOnlySequence<byte> buffer, bool isEnd)
    {
        var reader = new SequenceReader<byte>(buffer);
        if (!reader.TryAdvanceToAny([LineFeed, CarriageReturn], advancePastDelimiter: false))
        {
            return null;
        }

        return reader.IsNext(LineFeed) ? LineFeed
            : reader.TryPeek(1, out var next) ? next == LineFeed ? LineFeed : CarriageReturn
            : isEnd ? CarriageReturn
            : null;
    }

    private static bool IsBlank(ReadOnlySequence<byte> line)
    {
        if (line.Length > 0 && line.FirstSpan[0] > (byte)' ')
        {
            return false;
        }

        foreach (var part in line)
        {
            if (part.Span.ContainsAnyExcept(" \t\r"u8))
            {
                return false;
            }
        }

        return true;
    }

    private bool TryTakeLine(out ReadOnlySequence<byte> line)
    {
        if ((_searchedBytes == 0 ? _unconsumed : _unconsumed.Slice(_searchedBytes)).PositionOf(_lineTerminator ?? LineFeed) is { } end)
        {
            line = _unconsumed.Slice(0, end);
            (_unconsumed, _searchedBytes) = (_unconsumed.Slice(_unconsumed.GetPosition(1, end)), 0);
            return true;
        }

        line = _unconsumed;
        _unconsumed = _isEndOfStream ? _unconsumed.Slice(_unconsumed.End) : _unconsumed;
        _searchedBytes = Math.Max(0, _unconsumed.Length - 1); // The last byte may be the first half of a CRLF.
        return _isEndOfStream && line.Length > 0;
    }
}

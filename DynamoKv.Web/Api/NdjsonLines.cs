using System.Buffers;
using System.IO.Pipelines;
using System.Runtime.CompilerServices;

namespace DynamoKv.Web.Api;

/// <summary>
/// Reads a stream line by line; never holds more than one line and the bound. The stream is UTF-8, or what its byte
/// order mark says; its first line end says what the others are.
/// </summary>
/// <param name="stream">The lines.</param>
/// <param name="maxBytes">The longest line.</param>
internal sealed class NdjsonLines(Stream stream, int maxBytes)
{
    private const int ReadBytes = 32 * 1024;
    private const byte LineFeed = (byte)'\n';
    private const byte CarriageReturn = (byte)'\r';

    private PipeReader? _reader;
    private ReadOnlySequence<byte> _rest; // of what was read
    private long _searched; // bytes of it that end no line: a long one comes in many reads
    private byte? _end;
    private bool _isLast, _isSkipping;

    /// <summary>The number of the line that was given last, from 1; blank ones count, as in an editor.</summary>
    public long Number { get; private set; }

    /// <summary>
    /// Each line without its end, good until the next one is asked for; null for one that is longer than the bound.
    /// Blank lines are left out.
    /// </summary>
    public async IAsyncEnumerable<ReadOnlyMemory<byte>?> ReadAsync([EnumeratorCancellation] CancellationToken cancellation)
    {
        while (await FillAsync(cancellation))
        {
            while (TryTake(out var line))
            {
                yield return line;
            }
        }
    }

    /// <summary>For whoever takes all lines at once that are there: waits for more; false: there are none.</summary>
    public async ValueTask<bool> FillAsync(CancellationToken cancellation)
    {
        if (_isLast)
        {
            return false;
        }

        if (_reader is null)
        {
            _reader = await OpenAsync(stream, cancellation);
        }
        else
        {
            _isSkipping |= _rest.Length > maxBytes;
            var kept = !_isSkipping ? _rest.Start : _end is null ? _rest.GetPosition(_rest.Length - 1) : _rest.End; // the last byte may be half of the first line end
            _reader.AdvanceTo(kept, _rest.End);
            _searched = _isSkipping ? 0 : _searched;
        }

        var read = await _reader.ReadAsync(cancellation);
        (_rest, _isLast) = (read.Buffer, read.IsCompleted);
        _end ??= EndOf(_rest.Slice(_searched), _isLast);
        return true;
    }

    /// <summary>The next line as <see cref="ReadAsync"/> gives it, good until more is waited for; false: it is not there yet.</summary>
    public bool TryTake(out ReadOnlyMemory<byte>? line)
    {
        line = null;
        while (TryTakeLine(out var bytes))
        {
            Number++;
            if (_isSkipping || bytes.Length > maxBytes)
            {
                _isSkipping = false;
                return true;
            }

            if (!IsBlank(bytes))
            {
                line = bytes.IsSingleSegment ? bytes.First : bytes.ToArray();
                return true;
            }
        }

        if (!_isLast || !_isSkipping)
        {
            return false;
        }

        _isSkipping = false; // the last line was too long, and nothing ended it
        Number++;
        return true;
    }

    /// <summary>A reader behind the byte order mark, which gives UTF-8 whatever the stream has.</summary>
    private static async ValueTask<PipeReader> OpenAsync(Stream stream, CancellationToken cancellation)
    {
        var reader = PipeReader.Create(stream, new StreamPipeReaderOptions(bufferSize: ReadBytes, leaveOpen: true));
        while (true)
        {
            var read = await reader.ReadAsync(cancellation);
            var start = read.Buffer.Slice(0, Math.Min(read.Buffer.Length, ByteOrderMark.MaxLength)).ToArray();
            if (!read.IsCompleted && ByteOrderMark.MayFollow(start))
            {
                reader.AdvanceTo(read.Buffer.Start, read.Buffer.End);
                continue;
            }

            var mark = ByteOrderMark.Of(start);
            reader.AdvanceTo(read.Buffer.GetPosition(mark?.Length ?? 0));
            return mark is null or { IsUtf8: true }
                ? reader
                : PipeReader.Create(Encoding.CreateTranscodingStream(reader.AsStream(leaveOpen: true), mark.Encoding, new UTF8Encoding(encoderShouldEmitUTF8Identifier: false)));
        }
    }

    /// <summary>
    /// What ends the lines, by the first one; null: that is not there yet. A carriage return alone does where no line
    /// feed follows it.
    /// </summary>
    private static byte? EndOf(ReadOnlySequence<byte> buffer, bool isEnd)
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
        if ((_searched == 0 ? _rest : _rest.Slice(_searched)).PositionOf(_end ?? LineFeed) is { } end)
        {
            line = _rest.Slice(0, end);
            (_rest, _searched) = (_rest.Slice(_rest.GetPosition(1, end)), 0);
            return true;
        }

        line = _rest;
        _rest = _isLast ? _rest.Slice(_rest.End) : _rest;
        _searched = Math.Max(0, _rest.Length - 1); // the last one may be half of the first line end
        return _isLast && line.Length > 0;
    }
}

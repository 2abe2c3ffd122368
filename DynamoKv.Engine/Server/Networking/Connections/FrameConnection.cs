using System.Buffers;
using System.Buffers.Binary;
using System.IO.Pipelines;
using DynamoKv.Engine.Networking.Wire;
using Grpc.Core;

namespace DynamoKv.Engine.Networking.Connections;

/// <summary>
/// One end of a connection that carries the frames of one conversation and nothing else (docs/adr/0044). To whoever
/// converses it is what a gRPC stream is, troubles included. One reader and one writer at a time.
/// </summary>
/// <remarks>Each record is a byte for its kind, its length in four bytes, highest first, and that many bytes.</remarks>
internal sealed class FrameConnection
    : IAsyncStreamReader<WireFrame>, IClientStreamWriter<WireFrame>, IServerStreamWriter<WireFrame>, IDisposable
{
    private const int HeadBytes = 1 + sizeof(uint);

    private readonly PipeReader _input;
    private readonly PipeWriter _output;
    private readonly SemaphoreSlim _writing = new(1, 1); // signs of life come between the writer's records
    private readonly Heartbeat _heartbeat;
    private readonly byte[] _head = new byte[HeadBytes];
    private Status? _end;
    private volatile bool _isEnding, _isGivenUp;

    /// <summary>Begins behind the preface.</summary>
    /// <param name="input">What comes; it is left to its owner.</param>
    /// <param name="output">What goes; the same.</param>
    /// <param name="patience">After twice as long a silence the other end is taken for gone.</param>
    /// <param name="time">The clock.</param>
    public FrameConnection(PipeReader input, PipeWriter output, TimeSpan patience, TimeProvider time)
    {
        (_input, _output) = (input, output);
        _heartbeat = new Heartbeat(patience, time, () => _ = BeatAsync(), GiveUp);
    }

    private enum RecordKind : byte
    {
        Frame,
        End, // a status code of gRPC in one byte, and why, in UTF-8
        SignOfLife,
    }

    /// <summary>
    /// What each end says first. It is longer than the preface of HTTP/2, so that whoever expects that refuses at once.
    /// </summary>
    public static ReadOnlyMemory<byte> Preface { get; } = "dynamokv frames, version 1\r\n\r\n"u8.ToArray();

    /// <inheritdoc/>
    public WireFrame Current { get; private set; } = null!;

    /// <inheritdoc/>
    public WriteOptions? WriteOptions { get; set; }

    /// <summary>How the other end has ended.</summary>
    /// <exception cref="InvalidOperationException">When it has not.</exception>
    public Status Status => _end ?? throw new InvalidOperationException("The status is not available because the stream is still open.");

    /// <summary>Answers a preface with its own; false: something else comes, and all of it is still there.</summary>
    /// <exception cref="IOException">When the caller hangs up without a word, as one does who distrusts the certificate.</exception>
    public static async Task<bool> TryAcceptAsync(IDuplexPipe connection, CancellationToken cancellation)
    {
        var first = await connection.Input.ReadAsync(cancellation).ConfigureAwait(false);
        var isGone = first is { IsCompleted: true, Buffer.IsEmpty: true };
        connection.Input.AdvanceTo(first.Buffer.Start);
        if (isGone)
        {
            throw new IOException("The peer closed the connection.");
        }

        if (!await TryReadPrefaceAsync(connection.Input, cancellation).ConfigureAwait(false))
        {
            return false;
        }

        await connection.Output.WriteAsync(Preface, cancellation).ConfigureAwait(false);
        return true;
    }

    /// <summary>Takes the preface off what comes; false: something else comes, and all of it is still there.</summary>
    public static async Task<bool> TryReadPrefaceAsync(PipeReader input, CancellationToken cancellation)
    {
        while (true)
        {
            var read = await input.ReadAsync(cancellation).ConfigureAwait(false);
            var start = read.Buffer.Slice(0, Math.Min(read.Buffer.Length, Preface.Length));
            var fits = Preface.Span.StartsWith(start.ToArray());
            if (fits && start.Length < Preface.Length && !read.IsCompleted)
            {
                input.AdvanceTo(start.Start, start.End);
                continue;
            }

            var isThere = fits && start.Length == Preface.Length;
            input.AdvanceTo(isThere ? start.End : start.Start);
            return isThere;
        }
    }

    /// <summary>Reads the next frame, which has to be given back; false: the other end has ended well.</summary>
    /// <exception cref="RpcException">When it refuses, is gone, or sends what no node sends.</exception>
    public async Task<bool> MoveNext(CancellationToken cancellationToken)
    {
        while (_end is null)
        {
            await FillAsync(_head, cancellationToken).ConfigureAwait(false);
            var record = WireFrame.Borrowed(CheckedLength(), out var room);
            await FillAsync(room, cancellationToken).ConfigureAwait(false);
            if ((RecordKind)_head[0] == RecordKind.Frame)
            {
                Current = record;
                return true;
            }

            _end = (RecordKind)_head[0] == RecordKind.End ? StatusOf(record.Bytes) : null;
            record.Dispose();
        }

        return Status.StatusCode == StatusCode.OK ? false : throw new RpcException(Status);
    }

    /// <inheritdoc/>
    public Task WriteAsync(WireFrame message) => WriteAsync(message, CancellationToken.None);

    /// <summary>Sends a frame: on the caller's thread, as far as the system takes it at once.</summary>
    /// <exception cref="RpcException">When the other end is gone.</exception>
    public Task WriteAsync(WireFrame message, CancellationToken cancellationToken) =>
        WriteAsync(RecordKind.Frame, message.Memory, cancellationToken);

    /// <inheritdoc/>
    public Task CompleteAsync() => EndAsync(Status.DefaultSuccess, CancellationToken.None);

    /// <summary>
    /// Says why nothing more follows, and reads on until the other end hangs up: closing on unread bytes could take
    /// these last words along. False: it does not hang up in time, or is gone.
    /// </summary>
    public async Task<bool> TryTakeLeaveAsync(Status status, CancellationToken cancellation)
    {
        try
        {
            await EndAsync(status, cancellation).ConfigureAwait(false);
            for (var read = default(ReadResult); !read.IsCompleted && !read.IsCanceled;)
            {
                read = await _input.ReadAsync(cancellation).ConfigureAwait(false);
                _input.AdvanceTo(read.Buffer.End);
            }

            return true;
        }
        catch (Exception gone) when (gone is RpcException or IOException or OperationCanceledException)
        {
            return false;
        }
    }

    /// <inheritdoc/>
    public void Dispose() => _heartbeat.Dispose();

    private static Status StatusOf(ReadOnlySpan<byte> end) =>
        end is [var code, .. var why] ? new Status((StatusCode)code, Encoding.UTF8.GetString(why)) : Gone().Status;

    private static RpcException Gone(Exception? why = null) =>
        new(new Status(StatusCode.Unavailable, "The connection was lost.", why));

    private Task EndAsync(Status status, CancellationToken cancellation)
    {
        _isEnding = true;
        byte[] end = [(byte)status.StatusCode, .. Encoding.UTF8.GetBytes(status.Detail)];
        return WriteAsync(RecordKind.End, end, cancellation);
    }

    private int CheckedLength() =>
        BinaryPrimitives.ReadUInt32BigEndian(_head.AsSpan(1)) is var length and <= NodeService.MaxFrameBytes
            ? (int)length
            : throw new RpcException(new Status(
                StatusCode.ResourceExhausted, $"A network frame exceeds the limit of {NodeService.MaxFrameBytes:N0} bytes."));

    private async ValueTask FillAsync(Memory<byte> room, CancellationToken cancellation)
    {
        try
        {
            while (!room.IsEmpty)
            {
                _heartbeat.Listen();
                var read = await _input.ReadAsync(cancellation).ConfigureAwait(false);
                _heartbeat.Heard();
                var part = read.Buffer.Slice(0, Math.Min(read.Buffer.Length, room.Length));
                part.CopyTo(room.Span);
                room = room[(int)part.Length..];
                _input.AdvanceTo(part.End);
                if (read.IsCanceled || (read.IsCompleted && !room.IsEmpty))
                {
                    throw Gone();
                }
            }
        }
        catch (IOException broken)
        {
            throw Gone(broken);
        }
    }

    private async Task WriteAsync(RecordKind kind, ReadOnlyMemory<byte> bytes, CancellationToken cancellation)
    {
        await _writing.WaitAsync(cancellation).ConfigureAwait(false);
        try
        {
            if (_isEnding && kind == RecordKind.SignOfLife)
            {
                return; // the output may be its owner's again
            }

            if (_isGivenUp)
            {
                throw Gone();
            }

            var record = _output.GetSpan(HeadBytes + bytes.Length);
            record[0] = (byte)kind;
            BinaryPrimitives.WriteUInt32BigEndian(record[1..], (uint)bytes.Length);
            bytes.Span.CopyTo(record[HeadBytes..]);
            _output.Advance(HeadBytes + bytes.Length);
            var flushed = await _output.FlushAsync(cancellation).ConfigureAwait(false);
            if (flushed.IsCompleted || flushed.IsCanceled)
            {
                throw Gone();
            }
        }
        catch (IOException broken)
        {
            throw Gone(broken);
        }
        finally
        {
            _writing.Release();
        }
    }

    // A write to a machine that is gone would wait until the system gives up, a quarter of an hour.
    private void GiveUp()
    {
        _isGivenUp = true;
        try
        {
            _output.CancelPendingFlush();
            _input.CancelPendingRead(); // last: whoever reads may close both at once
        }
        catch (ObjectDisposedException)
        {
            // Closed meanwhile. On a timer's thread this would end the process.
        }
    }

    // Whoever writes just now gives a sign of life with it.
    private async Task BeatAsync()
    {
        if (_writing.CurrentCount > 0)
        {
            await WriteAsync(RecordKind.SignOfLife, default, CancellationToken.None)
                .ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing); // the reader finds out what broke
        }
    }
}

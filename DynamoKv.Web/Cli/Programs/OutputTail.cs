using System.Buffers;

namespace DynamoKv.Web.Cli.Programs;

/// <summary>Keeps the beginning and the end of a stream of any length. Thread-safe.</summary>
internal sealed class OutputTail
{
    public const int MaxBytes = 64 << 10;
    public const int MaxBeginningBytes = 1 << 20;

    private readonly Lock _gate = new();
    private readonly byte[] _bytes = new byte[MaxBytes];
    private readonly ArrayBufferWriter<byte> _beginning = new();
    private int _length;

    private bool IsCut => _beginning.WrittenCount > _length;

    /// <summary>Reads until the stream ends or is closed, or until the token is canceled.</summary>
    public async Task ReadAsync(Stream stream, CancellationToken cancellationToken)
    {
        var buffer = new byte[MaxBytes];
        try
        {
            while (await stream.ReadAsync(buffer, cancellationToken) is > 0 and var count)
            {
                Append(buffer.AsSpan(0, count));
            }
        }
        catch (Exception error) when (error is OperationCanceledException or IOException or ObjectDisposedException)
        {
            // The run is over, and what was read until now is its output.
        }
    }

    /// <summary>Returns the beginning and a line feed, or nothing if the end is the whole stream.</summary>
    public string GetBeginning()
    {
        lock (_gate)
        {
            return IsCut ? $"{Encoding.UTF8.GetString(_beginning.WrittenSpan)}\n" : "";
        }
    }

    /// <summary>Returns the end, without the rest of a line that was cut, unless that is its only line.</summary>
    public override string ToString()
    {
        lock (_gate)
        {
            var start = IsCut ? _bytes.AsSpan(0, _length - 1).IndexOf((byte)'\n') + 1 : 0;
            return Encoding.UTF8.GetString(_bytes, start, _length - start);
        }
    }

    private void Append(ReadOnlySpan<byte> added)
    {
        lock (_gate)
        {
            _beginning.Write(added[..Math.Min(added.Length, MaxBeginningBytes - _beginning.WrittenCount)]);
            var kept = Math.Min(_length, MaxBytes - added.Length);
            _bytes.AsSpan(_length - kept, kept).CopyTo(_bytes);
            added.CopyTo(_bytes.AsSpan(kept));
            _length = kept + added.Length;
        }
    }
}

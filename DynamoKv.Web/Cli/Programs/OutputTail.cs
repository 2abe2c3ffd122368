namespace DynamoKv.Web.Cli.Programs;

/// <summary>Keeps the end of a stream of any length. Thread-safe.</summary>
internal sealed class OutputTail
{
    public const int MaxBytes = 64 << 10;

    private readonly Lock _gate = new();
    private readonly byte[] _bytes = new byte[MaxBytes];
    private int _length;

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

    public override string ToString()
    {
        lock (_gate)
        {
            return Encoding.UTF8.GetString(_bytes, 0, _length);
        }
    }

    private void Append(ReadOnlySpan<byte> added)
    {
        lock (_gate)
        {
            var kept = Math.Min(_length, MaxBytes - added.Length);
            _bytes.AsSpan(_length - kept, kept).CopyTo(_bytes);
            added.CopyTo(_bytes.AsSpan(kept));
            _length = kept + added.Length;
        }
    }
}

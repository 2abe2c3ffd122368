using System.Buffers;
using System.IO.Pipelines;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace DynamoKv.Web.Api;

/// <summary>
/// Writes JSON objects, one a line, and lets many leave together: the web server takes a lock for each piece that it is
/// given, and the system a call.
/// </summary>
internal sealed class NdjsonWriter(PipeWriter output) : IDisposable
{
    private const int FlushBytes = 64 * 1024;

    private readonly Utf8JsonWriter _json = new(Stream.Null, ApiJson.Readable);
    private ArrayBufferWriter<byte> _lines = new();

    /// <summary>For whoever spells a line himself, its end included.</summary>
    public ArrayBufferWriter<byte> Bytes => _lines;

    /// <summary>Whether so much was written that it should leave.</summary>
    public bool IsFull => _lines.WrittenCount > FlushBytes;

    public void Write<T>(T line, JsonTypeInfo<T> shape)
    {
        _json.Reset(_lines);
        JsonSerializer.Serialize(_json, line, shape);
        _json.Flush();
        _lines.Write("\n"u8);
    }

    /// <summary>Lets what was written leave.</summary>
    public async ValueTask FlushAsync(CancellationToken cancellation)
    {
        await output.WriteAsync(_lines.WrittenMemory, cancellation);
        _lines.ResetWrittenCount();
        if (_lines.Capacity > 4 * FlushBytes)
        {
            _lines = new ArrayBufferWriter<byte>(); // it has held a long value
        }
    }

    public void Dispose() => _json.Dispose();
}

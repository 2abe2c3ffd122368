using System.Buffers;
using System.IO.Pipelines;
using System.Runtime.ExceptionServices;
using System.Text.Json;

namespace DynamoKv.Web.Api;

/// <summary>Writes the answers to lines.</summary>
internal sealed class BatchWriter(PipeWriter output, ExpectedValue expected) : IDisposable
{
    private const int FlushBytes = 64 * 1024;

    /// <summary>What stands in JSON as it is.</summary>
    private static readonly SearchValues<char> Plain = SearchValues.Create(
        [.. Enumerable.Range(' ', '~' - ' ' + 1).Select(code => (char)code).Where(letter => letter is not ('"' or '\\'))]);

    private readonly Utf8JsonWriter _json = new(Stream.Null, ApiJson.Readable);
    private ArrayBufferWriter<byte> _lines = new(); // the web server takes a lock for each piece that it is given

    /// <summary>Whether so much was written that it should leave.</summary>
    public bool IsFull => _lines.WrittenCount > FlushBytes;

    /// <summary>Writes the answer to a line that is over.</summary>
    /// <exception cref="Exception">When the line ended in a fault of the server's own.</exception>
    public void Write(BatchStep step)
    {
        var (line, outcome) = step.Take();
        if (outcome is ClientResponse.Read read)
        {
            expected.Learn(read.Versions);
        }

        if (outcome is not ClientResponse.Stored stored || !TryWritePlain(line!, stored.Context))
        {
            Write(outcome switch
            {
                ClientResponse response => BatchAnswers.Of(line!, response),
                Exception problem => Failed(line!, problem),
                _ => (BatchAnswer)outcome,
            });
        }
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

    /// <inheritdoc/>
    public void Dispose() => _json.Dispose();

    /// <summary>The answer that most lines get, without an object for it; false: the key has to be escaped.</summary>
    private bool TryWritePlain(BatchLine line, CausalContext context)
    {
        if (line.Key.Text.AsSpan().ContainsAnyExcept(Plain))
        {
            return false;
        }

        var isPut = line.Kind == OperationKind.Put;
        _lines.Write(isPut ? "{\"op\":\"put\",\"key\":\""u8 : "{\"op\":\"delete\",\"key\":\""u8);
        _lines.Advance(Encoding.ASCII.GetBytes(line.Key.Text, _lines.GetSpan(line.Key.Text.Length)));
        _lines.Write("\",\"status\":200,\"context\":\""u8);
        context.Encode(_lines);
        _lines.Write("\"}\n"u8);
        return true;
    }

    private void Write(BatchAnswer answer)
    {
        _json.Reset(_lines);
        JsonSerializer.Serialize(_json, answer, BatchJson.Default.BatchAnswer);
        _json.Flush();
        _lines.Write("\n"u8);
    }

    private static BatchAnswer Failed(BatchLine line, Exception problem)
    {
        if (!ApiErrors.IsKnown(problem))
        {
            ExceptionDispatchInfo.Throw(problem);
        }

        var (status, error) = ApiErrors.Judge(problem);
        return BatchAnswers.Failed(line.Op, line.Key.Text, status, error);
    }
}

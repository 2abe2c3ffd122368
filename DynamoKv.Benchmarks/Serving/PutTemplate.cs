using System.Buffers;
using System.Buffers.Text;

namespace DynamoKv.Benchmarks.Serving;

/// <summary>The bytes of one put in a batch, into which keys and values are written without allocating.</summary>
internal sealed class PutTemplate
{
    private readonly byte[] _bytes;
    private readonly int _keyOffset;
    private readonly int _valueOffset;

    /// <summary>Creates a template from a function that formats a put of a key and a value.</summary>
    public PutTemplate(Func<string, string, string> format)
    {
        var (key, value) = (LoadRequests.FormatKey(0), LoadRequests.FormatValue(0));
        var text = format(key, value);
        _bytes = Encoding.ASCII.GetBytes(text);
        _keyOffset = text.IndexOf(key, StringComparison.Ordinal) + key.IndexOf('0', StringComparison.Ordinal);
        _valueOffset = text.IndexOf(value, StringComparison.Ordinal);
    }

    public int Length => _bytes.Length;

    /// <summary>Fills the destination with puts that have consecutive sequence numbers.</summary>
    public void Fill(Span<byte> destination, long firstNumber, KeySequence keys)
    {
        for (var number = firstNumber; !destination.IsEmpty; number++, destination = destination[Length..])
        {
            _bytes.CopyTo(destination);
            var index = keys.GetIndex(number);
            Utf8Formatter.TryFormat(index, destination[_keyOffset..], out _, new StandardFormat('D', 8));
            Utf8Formatter.TryFormat(number, destination[_valueOffset..], out _, new StandardFormat('x', 16));
        }
    }

    /// <summary>Creates a factory for requests that have a number of puts between a fixed head and tail.</summary>
    public LoadRequestFactory CreateFactory(string head, int puts, string tail, KeySequence keys) => number =>
    {
        var request = new byte[head.Length + (puts * Length) + tail.Length];
        Encoding.ASCII.GetBytes(head, request);
        Fill(request.AsSpan(head.Length, puts * Length), number * puts, keys);
        Encoding.ASCII.GetBytes(tail, request.AsSpan(request.Length - tail.Length));
        return request;
    };
}

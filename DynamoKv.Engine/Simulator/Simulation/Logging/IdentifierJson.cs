using System.Buffers;
using System.Buffers.Text;

namespace DynamoKv.Engine.Simulation.Logging;

/// <summary>Writes dots, operation IDs and times as JSON without allocating. Node names are ASCII.</summary>
internal static class IdentifierJson
{
    // Fits a node name and two numbers, each with a separator.
    private const int MaxIdentifierBytes = NodeId.MaxLength + (2 * 21);
    private const int MaxTimeBytes = 32;

    /// <summary>Writes a dot in the form "A/1:8".</summary>
    public static JsonLineWriter WriteDot(this JsonLineWriter json, string name, Dot dot)
    {
        Span<byte> text = stackalloc byte[MaxIdentifierBytes];
        json.WriteString(name, text[..FormatClockEntry(text, dot.Actor, dot.Counter)]);
        return json;
    }

    /// <summary>Writes a vector clock entry as an array element in the form "A/1:8".</summary>
    public static void WriteClockEntry(this JsonLineWriter json, VersionActor actor, long counter)
    {
        Span<byte> text = stackalloc byte[MaxIdentifierBytes];
        json.WriteStringValue(text[..FormatClockEntry(text, actor, counter)]);
    }

    /// <summary>Writes an operation ID in the form "A#17".</summary>
    public static JsonLineWriter WriteOperation(this JsonLineWriter json, OperationId operation)
    {
        Span<byte> text = stackalloc byte[MaxIdentifierBytes];
        var length = Encoding.ASCII.GetBytes(operation.Entry.Value, text);
        json.WriteString("operation", text[..AppendNumber(text, length, (byte)'#', operation.Number)]);
        return json;
    }

    public static JsonLineWriter WriteTime(this JsonLineWriter json, string name, Instant at)
    {
        if (at < Instant.Zero)
        {
            json.WriteString(name, at.ToString());
            return json;
        }

        Span<byte> text = stackalloc byte[MaxTimeBytes];
        var (seconds, rest) = Math.DivRem(at.Microseconds, 1_000_000);
        Utf8Formatter.TryFormat(seconds, text, out var whole);
        text[whole] = (byte)'.';
        Utf8Formatter.TryFormat(rest, text[(whole + 1)..], out var part, new StandardFormat('D', 6));
        json.WriteString(name, text[..(whole + 1 + part)]);
        return json;
    }

    private static int FormatClockEntry(Span<byte> text, VersionActor actor, long counter)
    {
        var length = Encoding.ASCII.GetBytes(actor.Node.Value, text);
        return AppendNumber(text, AppendNumber(text, length, (byte)'/', actor.Incarnation), (byte)':', counter);
    }

    private static int AppendNumber(Span<byte> text, int length, byte separator, long number)
    {
        text[length] = separator;
        Utf8Formatter.TryFormat(number, text[(length + 1)..], out var written);
        return length + 1 + written;
    }
}

using System.Buffers;
using System.Buffers.Text;
using System.Text.Encodings.Web;

namespace DynamoKv.Engine.Simulation.Logging;

/// <summary>
/// Writes compact JSON lines. Validation is skipped for speed, so property names must be plain ASCII and the caller
/// must close all objects and arrays. A method that writes a property returns the writer, so that a record can be
/// written by one arm of a switch expression, which the compiler checks for missing cases.
/// </summary>
internal sealed class JsonLineWriter
{
    private const int MaxNumberLength = 20;

    private static readonly JavaScriptEncoder Encoder = JavaScriptEncoder.UnsafeRelaxedJsonEscaping;
    private static readonly SearchValues<char> UnescapedChars =
        SearchValues.Create([.. Enumerable.Range(' ', '~' - ' ' + 1).Select(code => (char)code).Where(character => character is not ('"' or '\\'))]);

    private byte[] _bytes = new byte[512];
    private int _length;
    private bool _needsComma;

    public ReadOnlySpan<byte> WrittenSpan => _bytes.AsSpan(0, _length);

    public void Clear() => _length = 0;

    public void EndLine()
    {
        Append((byte)'\n');
        _needsComma = false;
    }

    public void WriteStartObject()
    {
        WriteSeparator();
        OpenContainer((byte)'{');
    }

    public void WriteStartObject(string name)
    {
        WriteName(name);
        OpenContainer((byte)'{');
    }

    public void WriteEndObject() => CloseContainer((byte)'}');

    public void WriteStartArray(string name)
    {
        WriteName(name);
        OpenContainer((byte)'[');
    }

    public void WriteEndArray() => CloseContainer((byte)']');

    public JsonLineWriter WriteNumber(string name, long number)
    {
        WriteName(name);
        EnsureCapacity(MaxNumberLength);
        Utf8Formatter.TryFormat(number, _bytes.AsSpan(_length), out var written);
        _length += written;
        _needsComma = true;
        return this;
    }

    public JsonLineWriter WriteBoolean(string name, bool flag)
    {
        WriteName(name);
        Append(flag ? "true"u8 : "false"u8);
        _needsComma = true;
        return this;
    }

    public JsonLineWriter WriteString(string name, string? text)
    {
        WriteName(name);
        WriteEscaped(text);
        return this;
    }

    /// <summary>Writes a property whose value is ASCII text that needs no escaping.</summary>
    public JsonLineWriter WriteString(string name, ReadOnlySpan<byte> plain)
    {
        WriteName(name);
        WriteUnescaped(plain);
        return this;
    }

    public void WriteStringValue(string? text)
    {
        WriteSeparator();
        WriteEscaped(text);
    }

    /// <summary>Writes an array element that is ASCII text and needs no escaping.</summary>
    public void WriteStringValue(ReadOnlySpan<byte> plain)
    {
        WriteSeparator();
        WriteUnescaped(plain);
    }

    private void WriteName(string name)
    {
        WriteSeparator();
        EnsureCapacity(name.Length + 3);
        _bytes[_length++] = (byte)'"';
        _length += Encoding.ASCII.GetBytes(name, _bytes.AsSpan(_length));
        _bytes[_length++] = (byte)'"';
        _bytes[_length++] = (byte)':';
    }

    private void WriteEscaped(string? text)
    {
        if (text is null)
        {
            Append("null"u8);
        }
        else
        {
            var escaped = text.AsSpan().ContainsAnyExcept(UnescapedChars) ? Encoder.Encode(text) : text;
            EnsureCapacity(Encoding.UTF8.GetMaxByteCount(escaped.Length) + 2);
            _bytes[_length++] = (byte)'"';
            _length += Encoding.UTF8.GetBytes(escaped, _bytes.AsSpan(_length));
            _bytes[_length++] = (byte)'"';
        }

        _needsComma = true;
    }

    private void WriteUnescaped(ReadOnlySpan<byte> plain)
    {
        Append((byte)'"');
        Append(plain);
        Append((byte)'"');
        _needsComma = true;
    }

    private void WriteSeparator()
    {
        if (_needsComma)
        {
            Append((byte)',');
        }
    }

    private void OpenContainer(byte bracket)
    {
        Append(bracket);
        _needsComma = false;
    }

    private void CloseContainer(byte bracket)
    {
        Append(bracket);
        _needsComma = true;
    }

    private void Append(byte value)
    {
        EnsureCapacity(1);
        _bytes[_length++] = value;
    }

    private void Append(ReadOnlySpan<byte> values)
    {
        EnsureCapacity(values.Length);
        values.CopyTo(_bytes.AsSpan(_length));
        _length += values.Length;
    }

    private void EnsureCapacity(int additionalBytes)
    {
        if (_bytes.Length - _length < additionalBytes)
        {
            Array.Resize(ref _bytes, Math.Max(_bytes.Length * 2, _length + additionalBytes));
        }
    }
}

using System.Text.Json;
using DynamoKv.Web.Api.Http.Bodies;

namespace DynamoKv.Web.Api.Http.Errors;

/// <summary>
/// Explains why JSON was rejected: invalid encoding, a duplicate property, excessive nesting or a syntax error. Only
/// rejected input is parsed a second time, so valid input incurs no overhead.
/// </summary>
internal static class JsonErrorDiagnoser
{
    /// <summary>How error messages refer to an NDJSON line. The line number is reported separately.</summary>
    public const string LineSubject = "The line";

    /// <summary>Creates a 400 error that describes the problem in the JSON.</summary>
    /// <param name="bytes">The input, without a byte order mark.</param>
    /// <param name="subject">The subject of the message, such as "The body".</param>
    public static ApiException Diagnose(ReadOnlySpan<byte> bytes, string subject, string example)
    {
        if (FindNonSyntaxError(bytes, subject) is { } cause)
        {
            return cause;
        }

        var reader = CreateReader(bytes);
        try
        {
            while (reader.Read())
            {
            }
        }
        catch (JsonException exception)
        {
            var (line, offset) = ((int)(exception.LineNumber ?? 0) + 1, exception.BytePositionInLine ?? 0);
            return ApiException.BadRequest(
                $"{subject} is not valid JSON at {FormatPosition(subject, line, offset)}. Send an object such as "
                + $"{example}.{PastedCharacter.Near(Encoding.UTF8.GetString(bytes), line)}");
        }

        return ApiException.BadRequest($"{subject} is not valid JSON. Send an object such as {example}.");
    }

    /// <summary>Returns an error for bad encoding, a duplicate property or deep nesting; otherwise, null.</summary>
    private static ApiException? FindNonSyntaxError(ReadOnlySpan<byte> bytes, string subject)
    {
        try
        {
            _ = TextDecoding.Decode(bytes);
        }
        catch (TextEncodingException encodingError)
        {
            var position = encodingError.Line == 1 ? "" : $"line {encodingError.Line}, ";
            return ApiException.BadRequest($"{subject} is {encodingError.Cause} at {position}column {encodingError.Column}. Send it as UTF-8.");
        }

        var reader = CreateReader(bytes);
        var names = new Stack<HashSet<string>>();
        try
        {
            while (reader.Read())
            {
                if (CheckToken(ref reader, names) is { } reason)
                {
                    var before = bytes[..(int)reader.TokenStartIndex];
                    var position = FormatPosition(subject, before.Count((byte)'\n') + 1, before.Length - before.LastIndexOf((byte)'\n') - 1);
                    return ApiException.BadRequest($"{subject} is not valid JSON at {position}. {reason}");
                }
            }
        }
        catch (JsonException)
        {
            return null;
        }
        catch (InvalidOperationException)
        {
            return ApiException.BadRequest(
                "A field name contains an unpaired UTF-16 surrogate. Send valid Unicode text.");
        }

        return null;
    }

    private static string FormatPosition(string subject, int line, long offset) =>
        subject == LineSubject ? $"byte {offset}" : $"line {line}, byte {offset}";

    private static string? CheckToken(ref Utf8JsonReader reader, Stack<HashSet<string>> names)
    {
        switch (reader.TokenType)
        {
            case JsonTokenType.StartObject or JsonTokenType.StartArray when reader.CurrentDepth >= RequestBody.MaxDepth:
                return $"The nesting depth exceeds the limit of {RequestBody.MaxDepth} levels.";
            case JsonTokenType.StartObject:
                names.Push(new HashSet<string>(StringComparer.Ordinal));
                return null;
            case JsonTokenType.EndObject:
                names.Pop();
                return null;
            case JsonTokenType.PropertyName when reader.GetString() is { } name && !names.Peek().Add(name):
                return $"The field '{InputExcerpt.Truncate(name)}' appears more than once.";
            default:
                return null;
        }
    }

    private static Utf8JsonReader CreateReader(ReadOnlySpan<byte> bytes) =>
        new(bytes, new JsonReaderOptions { MaxDepth = RequestBody.MaxDepth + 1 });
}

// Recognizes the body of a JSON put that was sent as a raw value.
using System.Text.Json;

namespace DynamoKv.Engine.DataApi;

/// <summary>Whether a raw value is the body of a JSON put, and what its context says about its key.</summary>
internal enum EnvelopeKind
{
    None,

    /// <summary>The envelope has no context, an invalid one, or that of another key.</summary>
    Unrelated,

    /// <summary>The context is valid for any key, as is that of a key that has never existed.</summary>
    Unbound,

    /// <summary>The context came from a response for this very key.</summary>
    ForThisKey,
}

/// <summary>
/// Recognizes the body of a JSON put (an envelope) that was sent as a raw value. Storing it would ignore its context,
/// and so supersede writes that the client has not read.
/// </summary>
internal static class PutEnvelope
{
    public const string Refusal =
        "Nothing was stored, because the body has the fields of a JSON put but was not sent as JSON. Add the header "
        + "'Content-Type: application/json'. To store the whole body as the value, send it as "
        + "application/vnd.dynamokv.value+json.";

    private static ReadOnlySpan<byte> Whitespace => " \t\r\n"u8;

    /// <summary>Classifies a value. The two JSON types say what is meant, so their values are not examined.</summary>
    public static EnvelopeKind Classify(Key key, WriteContent content)
    {
        var bytes = content.Value.Span;
        var json = (bytes.StartsWith(Encoding.UTF8.Preamble) ? bytes[Encoding.UTF8.Preamble.Length..] : bytes)
            .TrimStart(Whitespace);
        if (!json.StartsWith("{"u8) || !json[1..].TrimStart(Whitespace).StartsWith("\""u8)
            || IsExplicitJson(content.ContentType))
        {
            return EnvelopeKind.None;
        }

        try
        {
            return IsEnvelope(json, out var context) ? ClassifyContext(key, context) : EnvelopeKind.None;
        }
        catch (Exception problem) when (problem is JsonException or InvalidOperationException)
        {
            return EnvelopeKind.None; // The value is not JSON, or a string has an unpaired surrogate.
        }
    }

    /// <summary>
    /// Returns true if a put must be refused when its key has a value. Such an envelope may be data about another key.
    /// If it is not, the blind write would erase a value that was created after the client's read.
    /// </summary>
    public static bool MayOnlyCreate(EnvelopeKind envelope, ClientRequest.Put put) =>
        envelope == EnvelopeKind.Unbound && put.Context is null;

    private static bool IsExplicitJson(ReadOnlySpan<char> contentType)
    {
        var type = (contentType.IndexOf(';') is >= 0 and var end ? contentType[..end] : contentType).Trim();
        return type.Equals("application/vnd.dynamokv.value+json", StringComparison.OrdinalIgnoreCase)
            || type.Equals("application/json", StringComparison.OrdinalIgnoreCase);
    }

    // An envelope has only the fields of a put, or at least "value" and "context".
    private static bool IsEnvelope(ReadOnlySpan<byte> json, out string? context)
    {
        context = null;
        var (hasValue, hasContext, hasOtherField) = (false, false, false);
        var reader = new Utf8JsonReader(json);
        reader.Read();
        while (reader.Read() && reader.TokenType == JsonTokenType.PropertyName)
        {
            if (reader.ValueTextEquals("context"u8))
            {
                reader.Read();
                (hasContext, context) = (true, reader.TokenType == JsonTokenType.String ? reader.GetString() : null);
            }
            else if (reader.ValueTextEquals("value"u8))
            {
                hasValue = true;
            }
            else if (!hasOtherField && !reader.ValueTextEquals("ttl_seconds"u8))
            {
                // A vectorized search rules out an ordinary document at its first field, without parsing the rest.
                if (!hasContext && json.IndexOf("\"context\""u8) < 0)
                {
                    return false;
                }

                hasOtherField = true;
            }

            reader.Skip();
        }

        return json[(int)reader.BytesConsumed..].TrimStart(Whitespace).IsEmpty
            && (!hasOtherField || (hasValue && hasContext));
    }

    private static EnvelopeKind ClassifyContext(Key key, string? text)
    {
        // A Riak client has the same bytes in standard base64.
        var token = text?.TrimEnd('=').Replace('+', '-').Replace('/', '_');
        return !CausalContext.TryDecodeFor(key, token, out var context, out _) ? EnvelopeKind.Unrelated
            : context.Encode() == token ? EnvelopeKind.Unbound
            : EnvelopeKind.ForThisKey;
    }
}

using System.Text.Json;

namespace DynamoKv.Client.Transport;

/// <summary>The fields that the client uses from a response body or a batch line. Other fields are skipped.</summary>
internal sealed class ResponseFields
{
    public string? Key { get; set; }

    public string? Context { get; set; }

    public string? ETag { get; set; }

    /// <summary>The tag of the value that a put in a batch stored.</summary>
    public string? NewETag { get; set; }

    public string? Dot { get; set; }

    public int? Status { get; set; }

    public string? Error { get; set; }

    public string? Detail { get; private set; }

    /// <summary>True if the server guarantees that the write was not applied and never will be.</summary>
    public bool IsUnapplied { get; set; }

    /// <summary>True if the response says how many replicas responded, which a refusal does not.</summary>
    public bool HasQuorumResult { get; set; }

    /// <summary>The live versions, or null if the response has no versions.</summary>
    public List<StoredSibling>? Siblings { get; set; }

    public List<string>? Keys { get; private set; }

    public string? NextCursor { get; private set; }

    public int? AnsweredNodes { get; private set; }

    public int? NeededNodes { get; private set; }

    public string?[]? MissingNodes { get; private set; }

    /// <summary>Parses a JSON object, or returns null if it is malformed or a field has the wrong type.</summary>
    public static ResponseFields? Parse(ReadOnlySpan<byte> json, bool isBatchLine)
    {
        try
        {
            var reader = new Utf8JsonReader(json);
            reader.Read();
            var start = reader;
            var fields = new ResponseFields();
            fields.ReadObject(ref reader);
            if (isBatchLine && fields is { Status: 200, ETag: not null, Siblings: null })
            {
                // A batch line that has one value has the fields of a sibling at the top level.
                fields.Siblings = ReadSibling(ref start) is { } only ? [only] : null;
            }

            return reader.Read() ? null : fields;
        }
        catch (Exception error) when (error is JsonException or InvalidOperationException or FormatException)
        {
            return null;
        }
    }

    // A node with a wrong clock can report any time, which must not make the value unreadable.
    public static DateTimeOffset ToTime(double unixSeconds) =>
        DateTimeOffset.UnixEpoch.AddTicks(TimeSpan.TicksPerMicrosecond * (long)Math.Round(1e6 * Math.Clamp(
            unixSeconds, DateTimeOffset.MinValue.ToUnixTimeSeconds(), DateTimeOffset.MaxValue.ToUnixTimeSeconds())));

    private void ReadObject(ref Utf8JsonReader reader)
    {
        Require(ref reader, JsonTokenType.StartObject);
        while (reader.Read() && reader.TokenType == JsonTokenType.PropertyName)
        {
            if (!TryReadText(ref reader) && !TryReadOther(ref reader))
            {
                reader.Skip();
            }
        }
    }

    private bool TryReadText(ref Utf8JsonReader reader)
    {
        if (Take(ref reader, "key"u8))
        {
            Key = reader.GetString();
        }
        else if (Take(ref reader, "context"u8))
        {
            Context = reader.GetString();
        }
        else if (Take(ref reader, "dot"u8))
        {
            Dot = reader.GetString();
        }
        else if (Take(ref reader, "etag"u8))
        {
            ETag = ReadQuotedTag(ref reader);
        }
        else if (Take(ref reader, "new_etag"u8))
        {
            NewETag = ReadQuotedTag(ref reader);
        }
        else if (Take(ref reader, "error"u8))
        {
            Error = reader.GetString();
        }
        else if (Take(ref reader, "detail"u8))
        {
            Detail = reader.GetString();
        }
        else if (Take(ref reader, "next_cursor"u8))
        {
            NextCursor = reader.GetString();
        }
        else if (Take(ref reader, "applied"u8))
        {
            IsUnapplied = reader.GetString() == "no";
        }
        else
        {
            return false;
        }

        return true;
    }

    private bool TryReadOther(ref Utf8JsonReader reader)
    {
        if (Take(ref reader, "status"u8))
        {
            Status = reader.GetInt32();
        }
        else if (Take(ref reader, "siblings"u8))
        {
            Require(ref reader, JsonTokenType.StartArray);
            Siblings = new List<StoredSibling>(1);
            while (reader.Read() && reader.TokenType != JsonTokenType.EndArray)
            {
                if (ReadSibling(ref reader) is { } live)
                {
                    Siblings.Add(live);
                }
            }
        }
        else if (Take(ref reader, "keys"u8))
        {
            Require(ref reader, JsonTokenType.StartArray);
            Keys = [];
            while (reader.Read() && reader.TokenType != JsonTokenType.EndArray)
            {
                Keys.Add(reader.GetString() ?? throw new JsonException("A key is null."));
            }
        }
        else if (Take(ref reader, "read_result"u8) || Take(ref reader, "replication_result"u8))
        {
            HasQuorumResult |= reader.TokenType == JsonTokenType.StartObject;
            reader.Skip();
        }
        else if (Take(ref reader, "coverage"u8))
        {
            var coverage = JsonElement.ParseValue(ref reader);
            AnsweredNodes = coverage.TryGetProperty("answered"u8, out var answered) ? answered.GetInt32() : null;
            NeededNodes = coverage.TryGetProperty("needed"u8, out var needed) ? needed.GetInt32() : null;
            MissingNodes = coverage.TryGetProperty("missing"u8, out var missing)
                ? [.. missing.EnumerateArray().Select(node => node.GetString())]
                : null;
        }
        else
        {
            return false;
        }

        return true;
    }

    /// <summary>Reads one version. Returns null for a deleted or expired version.</summary>
    private static StoredSibling? ReadSibling(ref Utf8JsonReader reader)
    {
        Require(ref reader, JsonTokenType.StartObject);
        Utf8JsonReader value = default; // The value is decoded last, because its encoding follows it.
        string? encoding = null, contentType = null;
        DateTimeOffset? writtenAt = null, expiresAt = null;
        var isDeleted = false;
        while (reader.Read() && reader.TokenType == JsonTokenType.PropertyName)
        {
            if (Take(ref reader, "value"u8))
            {
                Require(ref reader, JsonTokenType.String);
                value = reader;
            }
            else if (Take(ref reader, "encoding"u8))
            {
                encoding = reader.ValueTextEquals("utf8"u8) ? "utf8" : reader.GetString();
            }
            else if (Take(ref reader, "content_type"u8))
            {
                contentType = reader.GetString();
            }
            else if (Take(ref reader, "timestamp"u8))
            {
                writtenAt = ReadTime(ref reader);
            }
            else if (Take(ref reader, "expires_at"u8))
            {
                expiresAt = ReadTime(ref reader);
            }
            else if (Take(ref reader, "deleted"u8))
            {
                isDeleted = reader.GetBoolean();
            }
            else
            {
                reader.Skip();
            }
        }

        if (isDeleted)
        {
            return null;
        }

        var mediaType = contentType is null ? null : ValueMediaTypes.FromStored(contentType);
        var data = new BinaryData(Decode(ref value, encoding), mediaType);
        return new StoredSibling(data) { WrittenAt = writtenAt, ExpiresAt = expiresAt };
    }

    private static ReadOnlyMemory<byte> Decode(ref Utf8JsonReader value, string? encoding)
    {
        Require(ref value, JsonTokenType.String);
        if (encoding != "utf8")
        {
            return encoding == "base64" ? value.GetBytesFromBase64() : throw new JsonException("Unknown encoding.");
        }

        var bytes = new byte[value.ValueSpan.Length];
        return bytes.AsMemory(0, value.CopyString(bytes));
    }

    private static string? ReadQuotedTag(ref Utf8JsonReader reader) =>
        reader.GetString() is { } tag ? $"\"{tag}\"" : null;

    private static DateTimeOffset? ReadTime(ref Utf8JsonReader reader) =>
        reader.TokenType == JsonTokenType.Null ? null : ToTime(reader.GetDouble());

    /// <summary>Moves to the property's value if the property has the given name.</summary>
    private static bool Take(ref Utf8JsonReader reader, scoped ReadOnlySpan<byte> name) =>
        reader.ValueSpan.SequenceEqual(name) && reader.Read();

    private static void Require(ref Utf8JsonReader reader, JsonTokenType type)
    {
        if (reader.TokenType != type)
        {
            throw new JsonException($"Expected {type}, but found {reader.TokenType}.");
        }
    }
}

using System.Text.Json;

namespace DynamoKv.Engine.Storage.Backup;

/// <summary>The fields of a row in a backup. A field is null if it is missing or has the wrong form.</summary>
internal readonly record struct BackupRowFields(string? Key, byte[]? Versions, string? Checksum)
{
    /// <summary>Reads a line in one pass. Returns null if it is the footer, or not a valid JSON object.</summary>
    public static BackupRowFields? Parse(ReadOnlySpan<byte> line)
    {
        var json = new Utf8JsonReader(line);
        var fields = default(BackupRowFields);
        try
        {
            if (!json.Read() || json.TokenType != JsonTokenType.StartObject)
            {
                return null;
            }

            while (json.Read() && json.TokenType == JsonTokenType.PropertyName)
            {
                if (json.ValueTextEquals(BackupLineFormatter.KeyField))
                {
                    fields = fields with { Key = ReadString(ref json) };
                }
                else if (json.ValueTextEquals(BackupLineFormatter.VersionsField))
                {
                    fields = fields with { Versions = ReadBase64(ref json) };
                }
                else if (json.ValueTextEquals(BackupLineFormatter.ChecksumField))
                {
                    fields = fields with { Checksum = ReadString(ref json) };
                }
                else if (json.ValueTextEquals(BackupLineFormatter.RowsField))
                {
                    return null;
                }

                json.Skip();
            }

            return json.Read() ? null : fields;
        }
        catch (JsonException)
        {
            return null;
        }
        catch (InvalidOperationException)
        {
            return fields; // A string has an unpaired surrogate, or is not UTF-8.
        }
    }

    private static byte[]? ReadBase64(ref Utf8JsonReader json) =>
        json.Read() && json.TokenType == JsonTokenType.String && json.TryGetBytesFromBase64(out var bytes)
            ? bytes
            : null;

    private static string? ReadString(ref Utf8JsonReader json) =>
        json.Read() && json.TokenType == JsonTokenType.String ? json.GetString() : null;
}

using System.Buffers;
using System.Runtime.InteropServices;
using System.Text.Json;
using System.Text.Json.Serialization.Metadata;

namespace DynamoKv.Client.Json;

/// <summary>Finds out how a type sees a part of a document, by reading the part alone and writing it again.</summary>
internal static class JsonReadBack
{
    /// <summary>Returns what the type writes for a part. A scalar that it cannot read alone is returned as is.</summary>
    /// <remarks>Such a scalar is a null among nullable numbers, or depends on an attribute of its property.</remarks>
    public static JsonElement Of(JsonElement part, JsonTypeInfo type)
    {
        var json = JsonMarshal.GetRawUtf8Value(part);
        return part.ValueKind is JsonValueKind.Object or JsonValueKind.Array
            ? JsonSerializer.SerializeToElement(TolerantReader.Read(json, type), type)
            : TryRead(json, type) ?? part;
    }

    /// <summary>Returns true if a stored part, without the rest of its document, reads as a given value.</summary>
    public static bool ReadsAs(JsonElement part, JsonTypeInfo type, JsonElement expected) =>
        TryRead(part, type) is { } read && JsonElement.DeepEquals(read, expected);

    /// <summary>Returns what the type writes for a part, or null if it cannot read the part alone.</summary>
    public static JsonElement? TryRead(JsonElement part, JsonTypeInfo type) =>
        TryRead(JsonMarshal.GetRawUtf8Value(part), type);

    /// <summary>Returns true if an object reads differently once one member is replaced with its baseline.</summary>
    public static bool DependsOnStoredForm(StoredJson owner, JsonTypeInfo type, string name, JsonElement baseline) =>
        TryRead(ReplaceMember(owner.Stored, name, baseline), type) is { } read
        && JsonDifferences.Find(owner.Baseline, owner.Repeat, read).Any();

    /// <summary>
    /// Returns true if a member that a type does not write changes how the type reads an object. That is how a type
    /// reads the old name of a renamed property.
    /// </summary>
    public static bool IsAffectedBy(JsonElement owner, JsonTypeInfo type, string name, JsonElement value)
    {
        if (JsonContracts.FindProperty(type, name) is null && !type.Properties.Any(one => one.IsExtensionData))
        {
            return false;
        }

        var without = ReplaceMember(owner, name, null);
        return (TryRead(without, type), TryRead(without, type), TryRead(ReplaceMember(owner, name, value), type))
            is ({ } first, { } second, { } other) && JsonDifferences.Find(first, second, other).Any();
    }

    /// <summary>Returns true for any failure of the serializer, or of the application's code that it calls.</summary>
    public static bool IsReadFailure(Exception error) => error is not OutOfMemoryException;

    private static JsonElement? TryRead(ReadOnlySpan<byte> json, JsonTypeInfo type)
    {
        try
        {
            return JsonSerializer.SerializeToElement(TolerantReader.Read(json, type), type);
        }
        catch (Exception error) when (IsReadFailure(error))
        {
            return null;
        }
    }

    // Removes a member and, if a value is given, appends the member again, where an update would write it.
    private static ReadOnlySpan<byte> ReplaceMember(JsonElement owner, string name, JsonElement? value)
    {
        var buffer = new ArrayBufferWriter<byte>();
        using (var writer = new Utf8JsonWriter(buffer))
        {
            writer.WriteStartObject();
            foreach (var member in owner.EnumerateObject().Where(member => member.Name != name))
            {
                member.WriteTo(writer);
            }

            if (value is { } appended)
            {
                writer.WritePropertyName(name);
                appended.WriteTo(writer);
            }

            writer.WriteEndObject();
        }

        return buffer.WrittenSpan;
    }
}

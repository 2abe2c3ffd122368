// The state that a browser tab stores so that its open runs can be restored after a reload.
using System.Text.Json;
using System.Text.Json.Serialization;
using DynamoKv.Web.Sessions.Links;

namespace DynamoKv.Web.Wasm;

/// <summary>The saved state needed to restore an open run after a page reload.</summary>
internal sealed record KeptRun(string Name, RunRecipe Recipe, long Head, double Speed);

/// <summary>Source-generated JSON serialization for a tab's runs, because the published app is trimmed.</summary>
[JsonSerializable(typeof(KeptRun[]))]
internal sealed partial class KeptRunJson : JsonSerializerContext
{
    /// <summary>Deserializes the stored runs. Returns an empty array if the text is null or invalid.</summary>
    public static KeptRun[] Deserialize(string? text)
    {
        try
        {
            return text is null ? [] : JsonSerializer.Deserialize(text, Default.KeptRunArray) ?? [];
        }
        catch (JsonException)
        {
            return []; // The data was written by another version.
        }
    }

    public static string Serialize(KeptRun[] runs) => JsonSerializer.Serialize(runs, Default.KeptRunArray);
}

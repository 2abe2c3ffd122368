using System.Text.Json;
using System.Text.Json.Serialization;

namespace DynamoKv.Web.UI.Shared.Shortcuts;

/// <summary>Serializes shortcut overrides, such as {"Crash": "q"}. Reading ignores unknown actions.</summary>
internal sealed class KeyboardMapConverter : JsonConverter<KeyboardMap>
{
    public override bool HandleNull => true;

    public override KeyboardMap Read(ref Utf8JsonReader reader, Type typeToConvert, JsonSerializerOptions options)
    {
        var stored = JsonSerializer.Deserialize<Dictionary<string, string>>(ref reader, options) ?? [];
        return KeyboardMap.FromOverrides(Enum.GetValues<ShortcutAction>()
            .Where(action => stored.ContainsKey(action.ToString()))
            .Select(action => KeyValuePair.Create(action, stored[action.ToString()])));
    }

    public override void Write(Utf8JsonWriter writer, KeyboardMap value, JsonSerializerOptions options) =>
        JsonSerializer.Serialize(writer, value.Overrides.ToDictionary(pair => pair.Key.ToString(), pair => pair.Value), options);
}

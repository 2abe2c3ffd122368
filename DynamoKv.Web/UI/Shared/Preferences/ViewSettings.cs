// Display settings that are stored per browser.
using System.Text.Json;
using System.Text.Json.Serialization;
using DynamoKv.Web.UI.Shared.Shortcuts;

namespace DynamoKv.Web.UI.Shared.Preferences;

/// <summary>The color theme that the user selected.</summary>
[JsonConverter(typeof(JsonStringEnumConverter<ThemeChoice>))]
public enum ThemeChoice
{
    [JsonStringEnumMemberName("system")]
    System,

    [JsonStringEnumMemberName("light")]
    Light,

    [JsonStringEnumMemberName("dark")]
    Dark,
}

/// <summary>An immutable set of display settings for one browser.</summary>
public sealed record ViewSettings
{
    private static readonly JsonSerializerOptions JsonOptions = new() { PropertyNamingPolicy = JsonNamingPolicy.SnakeCaseLower };

    public ThemeChoice Theme { get; init; }

    /// <summary>True to disable animation; false to follow the system's reduced-motion setting.</summary>
    public bool IsStill { get; init; }

    /// <summary>Whether single-character keyboard shortcuts are enabled.</summary>
    public bool HasLetterKeys { get; init; } = true;

    public KeyboardMap Keys { get; init; } = KeyboardMap.Default;

    /// <summary>The active shortcuts, which exclude single-character shortcuts if those are disabled.</summary>
    [JsonIgnore]
    public KeyboardMap ActiveKeys => Keys.WithCharacterKeys(HasLetterKeys);

    /// <summary>Whether projector mode is on, which uses large text and the light theme.</summary>
    public bool IsProjector { get; init; }

    /// <summary>Parses stored settings. Returns the defaults if the text is null or invalid.</summary>
    public static ViewSettings FromJson(string? text)
    {
        try
        {
            return text is null ? new ViewSettings() : JsonSerializer.Deserialize<ViewSettings>(text, JsonOptions) ?? new ViewSettings();
        }
        catch (JsonException)
        {
            return new ViewSettings(); // The value was written by another application or version.
        }
    }

    public string ToJson() => JsonSerializer.Serialize(this, JsonOptions);

    public bool IsDark(bool isSystemDark) => !IsProjector && (Theme == ThemeChoice.Dark || (Theme == ThemeChoice.System && isSystemDark));
}

// How serious a state is, and how the dashboard marks it.
namespace DynamoKv.Web.UI.Player.Health;

/// <summary>How serious a state is, most serious first.</summary>
public enum HealthLevel { Failure, Warning, Good, Neutral }

/// <summary>Gives each level a symbol as well as a color.</summary>
internal static class HealthLevelStyle
{
    public static string GetCssClass(this HealthLevel level) => "health-" + level.ToString().ToLowerInvariant();

    public static string GetSymbol(this HealthLevel level) => level switch
    {
        HealthLevel.Failure => "✕",
        HealthLevel.Warning => "▲",
        HealthLevel.Good => "✓",
        _ => "–",
    };
}

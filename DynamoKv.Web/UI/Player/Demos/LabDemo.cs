using DynamoKv.Web.UI.Views;

namespace DynamoKv.Web.UI.Player.Demos;

/// <summary>A bundled scenario that the Lab plays with captions. It pauses at its last caption.</summary>
/// <param name="Id">The name in the <c>demo</c> query parameter.</param>
/// <param name="Steps">A few words that tell what happens.</param>
internal sealed record LabDemo(string Id, string Steps, ViewKind View, ImmutableArray<DemoStep> Story)
{
    /// <summary>The key that the pictures follow.</summary>
    public Key Key { get; init; } = Key.Of("cart:home");

    /// <summary>The playback speed, in simulated seconds per second.</summary>
    public double Speed { get; init; } = 0.2;

    public string ScenarioId => "demo-" + Id;

    public Instant End => Story[^1].Start;
}

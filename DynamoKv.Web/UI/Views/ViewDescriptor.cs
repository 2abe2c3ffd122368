namespace DynamoKv.Web.UI.Views;

/// <summary>Describes a Lab view and the component that renders it.</summary>
/// <param name="Component">A component type with a Context parameter of type <see cref="ViewContext"/>.</param>
public sealed record ViewDescriptor(ViewKind Kind, string Title, string Icon, Type Component)
{
    /// <summary>False for a view that is only a table and has no diagram.</summary>
    public bool HasDiagram { get; init; } = true;

    public int ShortcutDigit => (int)Kind;

    public string UrlName => Kind.ToString().ToLowerInvariant();

    /// <summary>Returns the heading of the view in a run. Last-write-wins has no vector clocks to show.</summary>
    public string GetHeading(IClusterSession session) =>
        Kind == ViewKind.Versions && session.Options.VersionMode == VersionMode.LastWriteWins
            ? ViewText.Timestamps
            : Title;
}

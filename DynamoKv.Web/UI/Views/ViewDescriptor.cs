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
    /// <param name="stage">The stage that shows the view, if any. It may hide the ring.</param>
    public string GetHeading(IClusterSession session, StageOptions? stage = null) => Kind switch
    {
        ViewKind.Versions when session.OptionsAt(0).VersionMode == VersionMode.LastWriteWins => ViewText.Timestamps,
        ViewKind.Ring when stage is { ShowsTokens: false } => ViewText.Nodes,
        _ => Title,
    };
}

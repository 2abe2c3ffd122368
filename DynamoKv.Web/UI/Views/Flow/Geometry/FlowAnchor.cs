// Aligns text labels in the space-time diagram.
namespace DynamoKv.Web.UI.Views.Flow.Geometry;

/// <summary>The horizontal alignment of a label relative to its position.</summary>
public enum FlowAnchor
{
    Start,

    Middle,

    End,
}

/// <summary>Chooses label alignments so that labels are not clipped at the edges of the diagram.</summary>
public static class FlowAnchors
{
    private const double EdgeFraction = 0.12;

    public static FlowAnchor FromPosition(double x) => x < EdgeFraction * FlowScale.Width ? FlowAnchor.Start : x > (1 - EdgeFraction) * FlowScale.Width ? FlowAnchor.End : FlowAnchor.Middle;

    public static string ToCssClass(FlowAnchor anchor) => anchor switch
    {
        FlowAnchor.Start => "is-first",
        FlowAnchor.End => "is-last",
        _ => "is-middle",
    };
}

// Defines the plot types for a run and their keywords.
namespace DynamoKv.Engine.Lessons.Steps;

/// <summary>The plots available for a run, in display order.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public enum PlotKind
{
    /// <summary>Measured and predicted stale reads.</summary>
    Staleness,

    Operations,

    /// <summary>Divergent keys and pending hints.</summary>
    Replicas,

    Gets,

    /// <summary>The latency of put and delete requests.</summary>
    Puts,

    /// <summary>The number of keys with siblings.</summary>
    Siblings,

    /// <summary>The number of requests that each node coordinated.</summary>
    Load,
}

/// <summary>Converts between plot kinds and their keywords.</summary>
internal static class PlotKinds
{
    public static ImmutableArray<PlotKind> All { get; } = [.. Enum.GetValues<PlotKind>()];

    /// <summary>Returns the keyword used in files and URLs, such as "staleness".</summary>
    public static string WordOf(PlotKind kind) => kind.ToString().ToLowerInvariant();

    /// <summary>Returns the plot kind for a keyword, or null if the keyword is unknown.</summary>
    public static PlotKind? Of(string word) =>
        All.Where(kind => WordOf(kind) == word).Select(kind => (PlotKind?)kind).FirstOrDefault();
}

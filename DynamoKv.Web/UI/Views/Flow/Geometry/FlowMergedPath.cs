using DynamoKv.Web.UI.Views.Tracing;

namespace DynamoKv.Web.UI.Views.Flow.Geometry;

/// <summary>A single SVG path for all messages in the same state, so thousands of lines render quickly.</summary>
public sealed record FlowMergedPath(string CssClass, int MessageCount, string PathData)
{
    public static ImmutableArray<FlowMergedPath> FromLines(IEnumerable<FlowMessageLine> lines) =>
        [.. lines.GroupBy(line => "is-" + GetStateClassSuffix(line.Message)).OrderBy(group => group.Key, StringComparer.Ordinal)
            .Select(group => new FlowMergedPath(group.Key, group.Count(), BuildPathData(group)))];

    public static string GetStateClassSuffix(FlowMessage message) => message switch
    {
        { State: FlowMessageState.InFlight } => "under-way",
        { State: FlowMessageState.Dropped } => "lost",
        { OriginalNumber: not null } => "copy",
        _ => "arrived",
    };

    private static string BuildPathData(IEnumerable<FlowMessageLine> lines)
    {
        var path = new StringBuilder();
        foreach (var line in lines)
        {
            path.Append(CultureInfo.InvariantCulture, $"M{line.X1:0.##} {line.Y1:0.#}L{line.X2:0.##} {line.Y2:0.#}");
        }

        return path.ToString();
    }
}

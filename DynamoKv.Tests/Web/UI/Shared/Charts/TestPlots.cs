using DynamoKv.Engine.Scenarios.Reports;

namespace DynamoKv.Tests.UI.Shared.Charts;

/// <summary>Builds small plots whose lines have one value per second.</summary>
internal static class TestPlots
{
    public static Plot Create(string? unit, params double?[][] lines) => new()
    {
        Title = "Waits",
        XLabel = "time (s)",
        XUnit = "s",
        YLabel = "latency",
        YUnit = unit,
        XRange = (0, 10),
        Lines =
        [
            .. lines.Select((values, index) => PlotLine.Of(
                $"line {index}", [.. values.Select((value, second) => ((double)second, value))])
                    with { IsDense = true }),
        ],
    };
}

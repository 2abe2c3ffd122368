using DynamoKv.Engine.Experiments.Statistics;
using DynamoKv.Engine.Scenarios.Reports;

namespace DynamoKv.Engine.Experiments.Published;

/// <summary>Plots the measurement of each case beside its reference value.</summary>
internal static class ReferencePlot
{
    public static Plot Create(string title, string xLabel, string yLabel, IReadOnlyList<ComparedCase> cases)
    {
        var measured = cases.Index().Where(one => one.Item.IsMeasured).ToList();
        return new Plot
        {
            Title = title,
            XLabel = xLabel,
            YLabel = yLabel,
            XRange = (-0.5, cases.Count - 0.5),
            XPlaces = [.. cases.Select((one, index) => ((double)index, one.Label))],
            IsStaggered = true,
            Lines =
            [
                new PlotLine("Predicted", [.. cases.Select((one, index) => ((double)index, one.Reference))])
                {
                    IsMarksOnly = true,
                },
                new PlotLine("Measured", [.. measured.Select(one => ((double)one.Index, one.Item.Value))])
                {
                    IsMarksOnly = true,
                    Spreads = [.. measured.Select(one => one.Item.Interval)],
                },
            ],
        };
    }

    /// <param name="IsMeasured">False until the case has enough trials for a confidence interval.</param>
    internal sealed record ComparedCase(string Label, double Reference, double Value, Interval Interval, bool IsMeasured)
    {
        public ComparedCase(string label, double reference, Mean measured)
            : this(label, reference, measured.Value, measured.Interval(), measured.Count > 1)
        {
        }

        public ComparedCase(string label, double reference, Proportion measured)
            : this(label, reference, measured.Share, measured.Wilson(), measured.Trials > 0)
        {
        }
    }
}

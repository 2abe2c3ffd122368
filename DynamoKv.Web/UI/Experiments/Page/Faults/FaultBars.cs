// Lays out a scenario's faults as bars on the time axis.
using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Web.UI.Experiments.Page.Faults;

/// <summary>Where the label of a bar is drawn.</summary>
internal enum BarLabelPlace
{
    Inside,
    Right,
    Left,
}

/// <summary>One fault's bar. Its start and end are fractions of the axis.</summary>
/// <param name="IsMovable">False if the fault has no fixed time, or the sweep varies its time.</param>
internal sealed record FaultBar(
    PlannedFault Fault, string Label, double From, double Until, int Row, BarLabelPlace LabelPlace, bool IsMovable)
{
    /// <summary>The measured time of a join or leave, or null if the bar shows the planned time.</summary>
    public MeasuredChange? Measured { get; init; }

    /// <summary>The dashed bar of a blocked change, which ends at <see cref="From"/>. Its label can be empty.</summary>
    public (double From, string Label)? Wait { get; init; }

    /// <summary>The left end of the bar, including its wait.</summary>
    public double Start => Wait?.From ?? From;

    public string Title => Measured is null ? Label : $"{Label}. {Measured.Description}.";
}

/// <summary>Assigns faults to rows so that no bars or labels overlap.</summary>
internal static class FaultBars
{
    private const double LabelPadding = 38; // The handles and the menu sign.
    private const double WaitPadding = 10;
    private const double MarkerWidth = 22;
    private const double AddButtonWidth = 104;
    private const int MinSteps = 30;

    /// <summary>Returns the round time to which dragging snaps, such as one second on an axis of 30 seconds.</summary>
    public static TimeSpan GetStep(TimeSpan axis) => TimeSpan.FromMilliseconds(
        Math.Pow(10, Math.Floor(Math.Log10(Math.Max(1, axis.TotalMilliseconds / MinSteps)) + 0.5)));

    public static TimeSpan Snap(TimeSpan time, TimeSpan axis) => GetStep(axis) * Math.Max(1, Math.Round(time / GetStep(axis)));

    /// <param name="axis">The duration that the axis shows.</param>
    /// <param name="width">The width of the axis in pixels. The end of the first row is kept for a button.</param>
    /// <param name="changes">The measured joins and leaves, if there are results.</param>
    public static List<FaultBar> LayOut(
        ScenarioFile file, TimeSpan axis, double width, IReadOnlyList<ChangeSpan>? changes = null)
    {
        List<List<(double From, double Until)>> rows = [[(1 - (AddButtonWidth / width), 1)]];
        List<FaultBar> bars = [];
        foreach (var fault in file.Faults)
        {
            var bar = CreateBar(fault, file, axis, width);
            if (bar.IsMovable && MeasuredChange.Find(fault, changes ?? []) is { } measured)
            {
                bar = ShowMeasured(bar, measured, axis, width);
            }

            var (place, labelWidth) = (PlaceLabel(bar, width), Measure(bar.Label, fault, width));
            var from = place == BarLabelPlace.Left ? bar.Start - labelWidth : bar.Start;
            var until = place == BarLabelPlace.Right ? bar.Until + labelWidth : bar.Until;
            var row = rows.FindIndex(taken => taken.All(other => other.Until <= from || other.From >= until));
            if (row < 0)
            {
                row = rows.Count;
                rows.Add([]);
            }

            rows[row].Add((from, until));
            bars.Add(bar with { Row = row, LabelPlace = place });
        }

        return bars;
    }

    private static FaultBar CreateBar(PlannedFault fault, ScenarioFile file, TimeSpan axis, double width)
    {
        var (start, end) = FaultTiming.GetTimes(fault, file);
        var (from, until) = (Math.Min(1, start / axis), Math.Min(1, end / axis));
        var isMovable = fault is { Start: FaultStart.At } and ({ InTurn: null } or { For: not null })
            && !file.Sweep.Any(one => IsTimeOf(fault, one.Path));
        var action = FaultPhrases.GetLabel(fault, file);
        var label = AddTiming(action, fault, isMovable);

        // The axis shows the duration too, so it is dropped if the label then fits the bar.
        label = isMovable && fault.InTurn is null && !Fits(label) && Fits(action) ? action : label;
        return new FaultBar(fault, label, from, until, Row: 0, BarLabelPlace.Inside, isMovable);

        bool Fits(string text) => Measure(text, fault, width) <= until - from;
    }

    private static FaultBar ShowMeasured(FaultBar planned, MeasuredChange measured, TimeSpan axis, double width)
    {
        var bar = planned with
        {
            Label = measured.AddEnd(planned.Label, axis),
            From = Math.Min(1, measured.Began / axis),
            Until = Math.Min(1, measured.Ended / axis),
            Measured = measured,
        };
        if (measured.Wait is not { } wait)
        {
            return bar;
        }

        // The text moves to the fault's label if the dashed bar is too short for it.
        var hasSpace = (PictureFont.Bold.Measure(wait) + WaitPadding) / width <= bar.From - planned.From;
        return bar with
        {
            Wait = (planned.From, hasSpace ? wait : ""),
            Label = hasSpace ? bar.Label : TextTemplate.Format(FaultLaneText.WithWait, bar.Label, wait),
        };
    }

    private static BarLabelPlace PlaceLabel(FaultBar bar, double width)
    {
        var (from, until, labelWidth) = (bar.From, bar.Until, Measure(bar.Label, bar.Fault, width));
        return labelWidth <= until - from ? BarLabelPlace.Inside
            : until + labelWidth <= 1 ? BarLabelPlace.Right
            : bar.Start >= labelWidth ? BarLabelPlace.Left
            : until - from >= Math.Max(bar.Start, 1 - until) ? BarLabelPlace.Inside
            : bar.Start > 1 - until ? BarLabelPlace.Left : BarLabelPlace.Right;
    }

    private static double Measure(string label, PlannedFault fault, double width)
    {
        var marker = fault.What.Selectors is [NodeSelector.One] ? MarkerWidth : 0;
        return (PictureFont.Bold.Measure(label) + marker + LabelPadding) / width;
    }

    private static bool IsTimeOf(PlannedFault fault, string path) =>
        path == $"faults.{fault.Id}.at" || path == $"faults.{fault.Id}.for" || path == $"faults.{fault.Id}.in_turn";

    private static string AddTiming(string label, PlannedFault fault, bool hasFixedTime) => fault switch
    {
        { InTurn: not null } when !FaultPhrases.IsRollingRestart(fault) =>
            TextTemplate.Format(FaultLaneText.InTurn, label),
        { Start: FaultStart.Every } => TextTemplate.Format(FaultLaneText.Repeatedly, label),
        { Start: FaultStart.On } => TextTemplate.Format(FaultLaneText.OnEvent, label),
        _ when !hasFixedTime => TextTemplate.Format(FaultLaneText.TimeCompared, label),
        { InTurn: not null } or { What: PlannedAction.Crash { Loss: CrashLoss.Disk } } => label,
        { For: { } duration } => TextTemplate.Format(FaultLaneText.ForDuration, label, FaultPhrases.FormatDuration(duration)),
        _ => label,
    };
}

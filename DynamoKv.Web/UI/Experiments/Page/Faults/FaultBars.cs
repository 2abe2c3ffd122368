// Lays out a scenario's faults as bars on the time axis.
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
    PlannedFault Fault, string Label, double From, double Until, int Row, BarLabelPlace LabelPlace, bool IsMovable);

/// <summary>Assigns faults to rows so that no bars or labels overlap.</summary>
internal static class FaultBars
{
    private const double LabelPadding = 38; // The handles and the menu sign.
    private const double MarkerWidth = 22;
    private const double AddButtonWidth = 104;
    private const int MinSteps = 30;

    /// <summary>Returns the round time to which dragging snaps, such as one second on an axis of 30 seconds.</summary>
    public static TimeSpan GetStep(TimeSpan axis) => TimeSpan.FromMilliseconds(
        Math.Pow(10, Math.Floor(Math.Log10(Math.Max(1, axis.TotalMilliseconds / MinSteps)) + 0.5)));

    public static TimeSpan Snap(TimeSpan time, TimeSpan axis) => GetStep(axis) * Math.Max(1, Math.Round(time / GetStep(axis)));

    /// <param name="axis">The duration that the axis shows.</param>
    /// <param name="width">The width of the axis in pixels. The end of the first row is kept for a button.</param>
    public static List<FaultBar> LayOut(ScenarioFile file, TimeSpan axis, double width)
    {
        List<List<(double From, double Until)>> rows = [[(1 - (AddButtonWidth / width), 1)]];
        List<FaultBar> bars = [];
        foreach (var fault in file.Faults)
        {
            var (start, end) = FaultTiming.GetTimes(fault, file);
            var (from, until) = (Math.Min(1, start / axis), Math.Min(1, end / axis));
            var isMovable = fault is { Start: FaultStart.At } and ({ InTurn: null } or { For: not null })
                && !file.Sweep.Any(one => IsTimeOf(fault, one.Path));
            var action = FaultPhrases.GetLabel(fault, file);
            var label = AddTiming(action, fault, isMovable);

            // The axis shows the duration too, so it is dropped if the label then fits the bar.
            label = isMovable && fault.InTurn is null && !Fits(label) && Fits(action) ? action : label;
            var labelWidth = Measure(label, fault);
            var place = labelWidth <= until - from ? BarLabelPlace.Inside
                : until + labelWidth <= 1 ? BarLabelPlace.Right
                : from >= labelWidth ? BarLabelPlace.Left
                : until - from >= Math.Max(from, 1 - until) ? BarLabelPlace.Inside
                : from > 1 - until ? BarLabelPlace.Left : BarLabelPlace.Right;
            var extent = (From: place == BarLabelPlace.Left ? from - labelWidth : from, Until: place == BarLabelPlace.Right ? until + labelWidth : until);
            var row = rows.FindIndex(taken => taken.All(other => other.Until <= extent.From || other.From >= extent.Until));
            if (row < 0)
            {
                row = rows.Count;
                rows.Add([]);
            }

            rows[row].Add(extent);
            bars.Add(new FaultBar(fault, label, from, until, row, place, isMovable));

            bool Fits(string text) => Measure(text, fault) <= until - from;
        }

        return bars;

        double Measure(string label, PlannedFault fault)
        {
            var marker = fault.What.Selectors is [NodeSelector.One] ? MarkerWidth : 0;
            return (PictureFont.Bold.Measure(label) + marker + LabelPadding) / width;
        }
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

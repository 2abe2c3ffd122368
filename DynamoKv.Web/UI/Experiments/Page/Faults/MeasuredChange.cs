using DynamoKv.Engine.Experiments.Impact;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Web.UI.Experiments.Page.Faults;

/// <summary>The measured time of a join or leave, from the start of its first node to the end of its last.</summary>
/// <param name="Wait">A phrase such as "waits for F", or null if the fault was not blocked.</param>
internal sealed record MeasuredChange(TimeSpan Began, TimeSpan Ended, bool IsFinished, string? Wait)
{
    /// <summary>A sentence with the measured times.</summary>
    public string Description => TextTemplate.Format(
        IsFinished ? FaultLaneText.MeasuredTimes : FaultLaneText.MeasuredUnfinished, Format(Began), Format(Ended));

    /// <summary>Returns null unless the fault has a fixed time and was measured at that time.</summary>
    public static MeasuredChange? Find(PlannedFault fault, IEnumerable<ChangeSpan> spans)
    {
        var own = spans.Where(span => span.Fault == fault.Id).ToList();
        if (fault.Start is not FaultStart.At at || own is not [var first, ..] || first.From != at.Time.Microseconds)
        {
            return null;
        }

        var earliest = own.MinBy(span => span.BeganAt ?? span.Until)!;
        var wait = earliest.WaitedFor switch
        {
            null => null,
            [] => FaultLaneText.Waits,
            var nodes => TextTemplate.Format(FaultLaneText.WaitsFor, NodeWords.Join([.. nodes])),
        };
        return new MeasuredChange(
            TimeSpan.FromMicroseconds(earliest.BeganAt ?? earliest.Until),
            TimeSpan.FromMicroseconds(own.Max(span => span.Until)), own.TrueForAll(span => span.IsFinished), wait);
    }

    /// <summary>Adds to a label what the bar cannot show, because the axis ends first.</summary>
    public string AddEnd(string label, TimeSpan axis) =>
        !IsFinished ? TextTemplate.Format(FaultLaneText.Unfinished, label)
        : Ended > axis ? TextTemplate.Format(FaultLaneText.UntilTime, label, Format(Ended))
        : label;

    private static string Format(TimeSpan time) =>
        FaultPhrases.FormatDuration(TimeSpan.FromSeconds(Math.Round(time.TotalSeconds, 1)));
}

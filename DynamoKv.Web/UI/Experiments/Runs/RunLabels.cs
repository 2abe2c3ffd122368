using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Web.Sessions.Archive;

namespace DynamoKv.Web.UI.Experiments.Runs;

/// <summary>Names two runs by how they differ, such as "W = 1" and "W = 3".</summary>
internal sealed record RunLabels(string First, string Second)
{
    private const int MaxDifferences = 3; // A longer label is harder to read than a name.

    private static readonly Func<IClusterSession, string>[] Settings =
    [
        run => RecordedSession.FindRecording(run) is null ? CompareText.LabelSimulated : CompareText.LabelReal,
        run => TextTemplate.Format(CompareText.LabelNodes, run.Current.Head.Nodes.Count),
        run => TextTemplate.Format("N = {0}", run.Options.Quorum.N),
        run => TextTemplate.Format("R = {0}", run.Options.Quorum.R),
        run => TextTemplate.Format("W = {0}", run.Options.Quorum.W),
        run => run.Options.Handoff is { IsSloppy: true } ? CompareText.LabelSloppy : CompareText.LabelStrict,
        run => run.Options.AntiEntropy is null ? CompareText.LabelNoAntiEntropy : CompareText.LabelAntiEntropy,
        run => run.Options.ReadRepair switch
        {
            ReadRepairMode.Off => CompareText.LabelNoReadRepair,
            ReadRepairMode.Sync => CompareText.LabelSyncReadRepair,
            _ => CompareText.LabelReadRepair,
        },
        run => run.Options.VersionMode switch
        {
            VersionMode.LastWriteWins => CompareText.LabelLastWriteWins,
            VersionMode.VectorClock => CompareText.LabelVectorClocks,
            _ => CompareText.LabelDotted,
        },
        run => TextTemplate.Format(CompareText.LabelTimeout, run.Options.RequestTimeout.TotalMilliseconds),
        run => run.Seed is { } seed ? TextTemplate.Format(CompareText.LabelSeed, seed) : CompareText.LabelNoSeed,
    ];

    /// <summary>Uses the scenarios' titles or the runs' names if no short description fits.</summary>
    public static RunLabels Of(IClusterSession first, IClusterSession second)
    {
        RunLabels[] differences = [.. Settings.Select(describe => new RunLabels(describe(first), describe(second)))
            .Append(CompareFaults(first, second)).Where(pair => pair.First != pair.Second)];

        // Different scenarios can differ in ways that are not examined here, so only their titles are a safe summary.
        return first.Title != second.Title ? new(first.Title, second.Title)
            : differences.Length is 0 or > MaxDifferences ? new(first.Name, second.Name)
            : new(
                TextTemplate.FormatList(differences.Select(pair => pair.First)),
                TextTemplate.FormatList(differences.Select(pair => pair.Second)));
    }

    /// <summary>Adds the name that identifies a run on other pages, as in "run-2 (W = 3)".</summary>
    public static string AddName(IRunInfo run, string label) => label == run.Name ? label : $"{run.Name} ({label})";

    private static RunLabels CompareFaults(IClusterSession first, IClusterSession second)
    {
        if (RecordedSession.FindRecording(first) is not null || RecordedSession.FindRecording(second) is not null)
        {
            return new("", ""); // A real run describes the same faults in other words.
        }

        var (ours, theirs) = (FindOwnFaults(first, second), FindOwnFaults(second, first));
        return new(Describe(ours, theirs), Describe(theirs, ours));

        static string Describe(string[] own, string[] other) => (own, other) switch
        {
            ([], []) => "",
            ([], _) => TextTemplate.Format(CompareText.LabelWithout, Summarize(other)),
            _ => TextTemplate.Format(CompareText.LabelWith, Summarize(own)),
        };

        static string Summarize(string[] faults) =>
            faults is [var only] ? only : TextTemplate.Format(CompareText.LabelFaults, faults.Length);
    }

    // The other run may yet have a fault that starts after its current time.
    private static string[] FindOwnFaults(IClusterSession run, IClusterSession other) =>
    [
        .. run.FaultWindows.Where(fault => fault.From <= other.Now).ExceptBy(
            other.FaultWindows.Select(fault => fault.What), fault => fault.What).Select(fault => NameFault(run, fault)),
    ];

    private static string NameFault(IClusterSession run, FaultWindow fault) =>
        run.ReadLog(fault.Line, 1).FirstOrDefault(entry => entry.Number == fault.Line)?.What switch
        {
            WorldEvent.NodeCrashed crashed => TextTemplate.Format(CompareText.LabelCrash, crashed.Node),
            WorldEvent.NodePaused paused => TextTemplate.Format(CompareText.LabelPause, paused.Node),
            WorldEvent.FaultInjected injected => TextTemplate.Format(CompareText.LabelFault, injected.Fault),
            _ => fault.What,
        };
}

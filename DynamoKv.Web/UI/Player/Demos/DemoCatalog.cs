using DynamoKv.Engine.RunRecords;
using DynamoKv.Web.UI.Views;

namespace DynamoKv.Web.UI.Player.Demos;

/// <summary>The Lab's demos. The times of the captions follow the files in <c>scenarios/demos</c>.</summary>
internal static class DemoCatalog
{
    public static ImmutableArray<LabDemo> All { get; } =
    [
        new("stale-read", LabDemoText.StaleSteps, ViewKind.Ring,
        [
            At(0, LabDemoText.Start),
            At(900, LabDemoText.StaleSplit),
            At(1_600, LabDemoText.StalePut),
            At(3_000, LabDemoText.StaleGet),
            At(3_800, LabDemoText.StaleEnd),
        ]),
        new("siblings", LabDemoText.SiblingSteps, ViewKind.Versions,
        [
            At(0, LabDemoText.Start),
            At(900, LabDemoText.SiblingFirst),
            At(1_700, LabDemoText.SiblingSecond),
            At(2_500, LabDemoText.SiblingGet),
            At(3_300, LabDemoText.SiblingMerge),
            At(4_000, LabDemoText.SiblingEnd),
        ]),
        new("hinted-handoff", LabDemoText.HandoffSteps, ViewKind.Flow,
        [
            At(0, LabDemoText.HandoffCrash),
            At(1_000, LabDemoText.HandoffPut),
            At(1_600, LabDemoText.HandoffHint),
            At(2_500, LabDemoText.HandoffRestart),
            At(3_400, LabDemoText.HandoffEnd),
        ]),
        new("read-repair", LabDemoText.RepairSteps, ViewKind.Flow,
        [
            At(0, LabDemoText.Start),
            At(1_000, LabDemoText.RepairPut),
            At(2_200, LabDemoText.RepairGet),
            At(3_000, LabDemoText.RepairEnd),
        ]),
        new("anti-entropy", LabDemoText.TreeSteps, ViewKind.Merkle,
        [
            At(0, LabDemoText.TreeStart),
            At(1_100, LabDemoText.TreePut),
            At(2_500, LabDemoText.TreeCompare),
            At(3_150, LabDemoText.TreeFound),
            At(3_700, LabDemoText.TreeEnd),
        ]),
        new("join", LabDemoText.JoinSteps, ViewKind.Ring,
        [
            At(0, LabDemoText.JoinStart),
            At(1_000, LabDemoText.JoinNode),
            At(2_500, LabDemoText.JoinCopy),
            At(5_600, LabDemoText.JoinCopied),
            At(7_900, LabDemoText.JoinCleanup),
            At(11_200, LabDemoText.JoinEnd),
        ])
        {
            Speed = 0.5,
        },
    ];

    public static LabDemo? Find(string id) => All.FirstOrDefault(demo => demo.Id == id);

    private static StoryLine At(int milliseconds, string text) => new(TimeSpan.FromMilliseconds(milliseconds), text);
}

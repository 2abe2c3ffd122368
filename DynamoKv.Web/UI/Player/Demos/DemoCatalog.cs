using DynamoKv.Web.UI.Views;

namespace DynamoKv.Web.UI.Player.Demos;

/// <summary>The Lab's demos. The times of the captions follow the files in <c>scenarios/demos</c>.</summary>
internal static class DemoCatalog
{
    public static ImmutableArray<LabDemo> All { get; } =
    [
        new("stale-read", LabDemoText.StaleSteps, ViewKind.Ring,
        [
            At(0, LabDemoText.Start, shownAt: 500),
            At(900, LabDemoText.StaleSplit),
            At(1_600, LabDemoText.StalePut, shownAt: 2_100),
            At(3_000, LabDemoText.StaleGet, shownAt: 3_150),
            At(3_800, LabDemoText.StaleEnd),
        ]),
        new("siblings", LabDemoText.SiblingSteps, ViewKind.Versions,
        [
            At(0, LabDemoText.Start, shownAt: 500),
            At(900, LabDemoText.SiblingFirst, shownAt: 1_100),
            At(1_700, LabDemoText.SiblingSecond, shownAt: 1_900),
            At(2_500, LabDemoText.SiblingGet, shownAt: 2_700),
            At(3_300, LabDemoText.SiblingMerge, shownAt: 3_500),
            At(4_000, LabDemoText.SiblingEnd),
        ]),
        new("hinted-handoff", LabDemoText.HandoffSteps, ViewKind.Flow,
        [
            At(0, LabDemoText.HandoffCrash, shownAt: 400),
            At(1_000, LabDemoText.HandoffPut, shownAt: 1_150),
            At(1_600, LabDemoText.HandoffHint),
            At(2_500, LabDemoText.HandoffRestart),
            At(3_400, LabDemoText.HandoffEnd),
        ]),
        new("read-repair", LabDemoText.RepairSteps, ViewKind.Flow,
        [
            At(0, LabDemoText.Start, shownAt: 500),
            At(1_000, LabDemoText.RepairPut, shownAt: 1_200),
            At(2_200, LabDemoText.RepairGet, shownAt: 2_350),
            At(3_000, LabDemoText.RepairEnd),
        ]),
        new("anti-entropy", LabDemoText.TreeSteps, ViewKind.Merkle,
        [
            At(0, LabDemoText.TreeStart, shownAt: 900),
            At(1_100, LabDemoText.TreePut, shownAt: 1_300),
            At(2_500, LabDemoText.TreeCompare, shownAt: 2_900),
            At(3_150, LabDemoText.TreeFound),
            At(3_700, LabDemoText.TreeEnd),
        ]),
        new("join", LabDemoText.JoinSteps, ViewKind.Ring,
        [
            At(0, LabDemoText.JoinStart, shownAt: 990),
            At(1_000, LabDemoText.JoinNode),
            At(2_500, LabDemoText.JoinCopy),
            At(5_600, LabDemoText.JoinCopied),
            At(7_900, LabDemoText.JoinCleanup, shownAt: 11_000),
            At(11_200, LabDemoText.JoinEnd),
        ])
        {
            Speed = 0.5,
        },
    ];

    public static LabDemo? Find(string id) => All.FirstOrDefault(demo => demo.Id == id);

    private static DemoStep At(int milliseconds, string text, int? shownAt = null) => new(
        new(TimeSpan.FromMilliseconds(milliseconds), text),
        Instant.After(TimeSpan.FromMilliseconds(shownAt ?? milliseconds)));
}

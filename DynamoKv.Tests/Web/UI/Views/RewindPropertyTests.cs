using System.Text.RegularExpressions;
using Bunit;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Tests.Sessions;
using DynamoKv.Web.UI.Lab.Controls;
using DynamoKv.Web.UI.Player.Playback;
using DynamoKv.Web.UI.Player.Runs;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Catalog;
using DynamoKv.Web.UI.Views.Merkle;
using Microsoft.AspNetCore.Components;
using Key = DynamoKv.Engine.Primitives.Key;

namespace DynamoKv.Tests.UI.Views;

/// <summary>Tests that a rewound run looks like the same run before it had a future.</summary>
public sealed partial class RewindPropertyTests : ViewTestBase
{
    private static readonly NodeId[] Founders = [.. "ABCDE".Select(name => new NodeId($"{name}"))];

    private static readonly Key Cart = Key.Of("cart");

    [Theory]
    [InlineData(1)]
    [InlineData(2)]
    [InlineData(3)]
    [Slow]
    public async Task Each_view_of_an_event_equals_the_view_of_a_run_that_stopped_there(ulong seed)
    {
        var random = new DeterministicRandom(seed).Stream("changes");
        var run = Start(seed);
        List<long> moments = [];
        foreach (var change in ListChanges(random).OrderBy(_ => random.NextInt32(1_000)).ToArray())
        {
            var first = run.LastEvent;
            var put = SessionTestHarness.CreatePut("cart", $"item {first}");
            Apply(run, new RequestAction(Founders[0], put with { Operation = new(Founders[0], 1_000_000 + first) }));
            Apply(run, change);
            moments.Add(first + 1 + random.NextInt32((int)(run.LastEvent - first)));
        }

        var placements = moments.Prepend(0).Append(run.LastEvent).Select(run.PlacementAt).ToArray();
        Assert.True(placements.DistinctBy(placement => placement.Quorum.N).Count() > 1, "N never changed.");
        foreach (var moment in moments)
        {
            var stopped = await run.Controls!.ForkAsync(moment);
            using var rewound = new RunViewer(run, Harness.Time, stopped.LastEvent);
            using var ended = new RunViewer(stopped, Harness.Time, stopped.LastEvent);

            // At the last event, views add the nodes' own reports, which a log does not have.
            var state = ended.State with { Head = rewound.State.Head, Now = rewound.State.Now };
            var selection = new Selection { Key = Cart, Node = Founders[random.NextInt32(Founders.Length)] };
            Assert.All(
                Describe(new(stopped, state, selection, Host)).Zip(Describe(new(run, rewound.State, selection, Host))),
                pair => Assert.Equal(pair.First, pair.Second));
            await BunitContext.DisposeComponentsAsync();
        }
    }

    [Fact]
    public void The_Merkle_view_recalls_the_last_comparison_and_the_pause_that_the_node_reported()
    {
        var (run, left, right) = (Start(seed: 1), Founders[0], Founders[1]);
        string Read(long cursor)
        {
            using var viewer = new RunViewer(run, Harness.Time, cursor);
            return BunitContext.Render<MerkleActions>(with => with
                .Add(it => it.Context, new ViewContext(run, viewer.State, Selection.None, Host))
                .Add(it => it.Left, left).Add(it => it.Right, right)).Find("section").TextContent;
        }

        List<(long Event, string Text)> reported = [];
        ScenarioAction[] actions =
        [
            new CommandAction(left, new NodeCommand.PauseAntiEntropy(1)),
            new CommandAction(left, new NodeCommand.ExchangeWith(2, right, false)),
            new CrashAction(left, CrashLoss.Memory), new RestartAction(left),
        ];
        foreach (var action in actions)
        {
            Apply(run, action);
            reported.Add((run.LastEvent, Read(run.LastEvent)));
        }

        Apply(run);
        Assert.NotEqual(reported[0].Text, reported[1].Text);
        Assert.All(reported, one => Assert.Equal(one.Text, Read(one.Event)));
    }

    /// <summary>Returns one change of each kind. Each action of a change has a few seconds to take effect.</summary>
    private static ScenarioAction[][] ListChanges(DeterministicRandom random)
    {
        NodeId Pick() => Founders[1 + random.NextInt32(3)];
        ScenarioAction[] ChangeQuorum(int n) =>
        [
            new CommandAction(
                Founders[0], new NodeCommand.StageQuorum(1, new(n, 1 + random.NextInt32(n), 1 + random.NextInt32(n)))),
            new CommandAction(Founders[0], new NodeCommand.CommitPlan(2)),
        ];
        var (crashed, paused, isolated) = (Pick(), Pick(), Pick());
        return
        [
            ChangeQuorum(5), ChangeQuorum(2),
            [new JoinAction(new NodeId("F"), 4)], [new LeaveAction(Founders[^1])],
            [new CrashAction(crashed, CrashLoss.Disk), new RestartAction(crashed)],
            [new PauseAction(paused), new ResumeAction(paused)],
            [new PartitionAction("cut", [[isolated], [.. Founders.Except([isolated])]]), new HealAction("cut")],
            [new CommandAction(Pick(), new NodeCommand.PauseAntiEntropy(3)), new LoadAction(1)],
        ];
    }

    private static void Apply(IClusterSession run, params ScenarioAction[] actions)
    {
        foreach (var action in actions)
        {
            run.Controls!.Apply(action);
            run.Controls.AdvanceTo(run.Now + TimeSpan.FromSeconds(3), TestContext.Current.CancellationToken);
        }

        run.Controls!.AdvanceTo(run.Now + TimeSpan.FromSeconds(3), TestContext.Current.CancellationToken);
    }

    [GeneratedRegex(
        @" (blazor:[\w:]+|id|for|aria-(controls|owns|activedescendant|\w+by))=""[^""]*""|(select|mudinput)[a-z0-9]{8}"
        + "|[0-9a-f]{8}(-?[0-9a-f]{4}){3}-?[0-9a-f]{12}")]
    private static partial Regex GeneratedIdRegex();

    private IClusterSession Start(ulong seed)
    {
        var run = Harness.Runs.Create(DemoFile.Create(seed, Quorum.Default) with { ManualActions = [] }, seed);
        Apply(run);
        return run;
    }

    /// <summary>Returns each view as a picture and as a table, the inspector, and the Lab's controls.</summary>
    private List<string> Describe(ViewContext context) =>
    [
        .. ViewCatalog.All.Select(view => Render(view, context)),
        .. ViewCatalog.All.Where(view => view.HasDiagram)
            .Select(view => Render(view, context with { IsTableView = true })),
        string.Concat(SelectionInspector.BuildSections(context.Session, context.Snapshot, null, context.Selection)
            .SelectMany(section => section.Properties)),
        new LabSettingsReader(context.Session).Read(context.State).ToString(),
    ];

    private string Render(ViewDescriptor view, ViewContext context) => GeneratedIdRegex().Replace(
        BunitContext.Render<DynamicComponent>(with => with.Add(it => it.Type, view.Component)
            .Add(it => it.Parameters, new Dictionary<string, object> { ["Context"] = context })).Markup,
        "");
}

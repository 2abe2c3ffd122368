using System.Text.RegularExpressions;
using AngleSharp.Dom;
using Bunit;
using CsCheck;
using DynamoKv.Engine.Projections.Graphs;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.UI.Player.Runs;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Versions;
using Key = DynamoKv.Engine.Primitives.Key;

namespace DynamoKv.Tests.UI.Views.Versions;

/// <summary>Reads the drawn clocks as a student would, and compares the conclusions with the engine's.</summary>
public sealed partial class ClockClaimPropertyTests : ViewTestBase
{
    private const int FaultsPerRun = 4;
    private const int MomentsPerRun = 5;

    private static readonly ImmutableArray<Key> Keys = [Key.Of("left"), Key.Of("right")];

    private readonly HashSet<ClockRelation> _relations = [];

    [Slow]
    [Fact]
    public void Drawn_clocks_and_sibling_marks_agree_with_the_engine()
    {
        var seed = 0UL;
        Gen.Const(() => ++seed).ForAll(CheckRun, iter: 12);

        Assert.Contains(ClockRelation.Concurrent, _relations);
        Assert.Contains(ClockRelation.Before, _relations);
    }

    /// <summary>Returns the writes that a card names, such as ("A", 1) and ("A", 3) for "(A,1 and 3)".</summary>
    private static HashSet<(string Actor, int Number)> ReadClock(IElement card) =>
        [.. card.QuerySelectorAll(".clock-entry").SelectMany(entry =>
        {
            var match = Entry().Match(entry.TextContent);
            Assert.True(match.Success, $"The entry '{entry.TextContent}' is not readable.");
            int[] Read(string group) => [.. match.Groups[group].Captures
                .Select(capture => int.Parse(capture.Value, CultureInfo.InvariantCulture))];
            return Read("through").SelectMany(last => Enumerable.Range(1, last)).Concat(Read("single"))
                .Select(number => (match.Groups["actor"].Value, number));
        })];

    [GeneratedRegex(@"^\((?<actor>[A-E]'*),(?:(?<single>\d+) only|(?:1–)?(?<through>\d+)(?: and (?<single>\d+))?)\)$")]
    private static partial Regex Entry();

    private static ScenarioFile CreateScenario(ulong seed, DeterministicRandom random)
    {
        var demo = DemoFile.Create(seed, Quorum.Default);
        var nodes = demo.Cluster.Nodes;
        List<ManualAction> faults = [];
        for (var second = 1; second <= FaultsPerRun; second++)
        {
            var (node, name) = (nodes[random.NextInt32(nodes.Length)], $"cut{second}");
            ImmutableArray<NodeId> side = [.. nodes.Where(other => other == node || random.NextInt32(4) == 0).Take(3)];
            (ScenarioAction Start, ScenarioAction End) fault = random.NextInt32(2) == 0
                ? (new CrashAction(node, CrashLoss.Memory), new RestartAction(node))
                : (new PartitionAction(name, [side, nodes.RemoveRange(side)]), new HealAction(name));
            faults.Add(new ManualAction(Instant.After(TimeSpan.FromSeconds(second)), null, fault.Start));
            faults.Add(new ManualAction(Instant.After(TimeSpan.FromSeconds(second + 0.9)), null, fault.End));
        }

        var workload = demo.Background! with { Clients = 4, OperationsPerSecond = 8, Keys = Keys, Start = default };
        return demo with { Background = workload, ManualActions = [.. faults] };
    }

    private void CheckRun(ulong seed)
    {
        var random = new DeterministicRandom(seed);
        var run = Harness.Runs.Create(CreateScenario(seed, random), seed: null);
        run.Controls!.AdvanceTo(
            Instant.After(TimeSpan.FromSeconds(FaultsPerRun + 2)), TestContext.Current.CancellationToken);
        for (var moment = 0; moment < MomentsPerRun; moment++)
        {
            using var viewer = new RunViewer(run, Harness.Time, 1 + random.NextInt32((int)run.LastEvent));
            CheckPicture(new ViewContext(run, viewer.State, new Selection { Key = Keys[moment % Keys.Length] }, Host));
        }

        Harness.Runs.Close(run.Name);
    }

    private void CheckPicture(ViewContext context)
    {
        var history = new VersionHistory(context.Key!.Value).Apply(context.Session.ReadLog(1, (int)context.Cursor));
        var stored = StoredVersionIndex.FromSnapshot(context.Snapshot, history.Key).SiblingSets
            .Aggregate(SiblingSet.Empty, VersionRules.For(VersionMode.Dotted).Merge);
        using var view = BunitContext.Render<VersionsView>(with => with.Add(it => it.Context, context));
        if (view.FindAll(".version-older") is [var older])
        {
            older.Click();
        }

        var cards = view.FindAll(".version").Select(card => (Card: card, Writes: ReadClock(card), history.Versions
            .Single(one => card.GetAttribute("aria-label")!.StartsWith($"v{one.Ordinal}:", StringComparison.Ordinal))
            .Version)).ToArray();
        Assert.Equal(
            stored.Siblings.Select(version => version.Dot).Order(),
            cards.Where(one => one.Card.ClassList.Contains("is-current")).Select(one => one.Version.Dot).Order());
        foreach (var (index, left) in cards.Index())
        {
            foreach (var right in cards[(index + 1)..])
            {
                var drawn = left.Writes.SetEquals(right.Writes) ? ClockRelation.Equal
                    : left.Writes.IsSubsetOf(right.Writes) ? ClockRelation.Before
                    : left.Writes.IsSupersetOf(right.Writes) ? ClockRelation.After
                    : ClockRelation.Concurrent;
                var kept = VersionRules.For(VersionMode.Dotted)
                    .Merge(SiblingSet.Single(left.Version), SiblingSet.Single(right.Version));
                var actual = kept.Count == 2 ? ClockRelation.Concurrent
                    : kept.Siblings[0].Dot == right.Version.Dot ? ClockRelation.Before
                    : ClockRelation.After;
                Assert.True(
                    drawn == actual, $"{left.Card.TextContent} / {right.Card.TextContent}: {drawn}, but is {actual}.");
                _relations.Add(actual);
            }
        }
    }
}

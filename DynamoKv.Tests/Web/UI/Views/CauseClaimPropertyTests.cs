using System.Text.RegularExpressions;
using AngleSharp.Dom;
using Bunit;
using CsCheck;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Tests.Sessions;
using DynamoKv.Web.UI.Player.Navigation;
using DynamoKv.Web.UI.Player.Runs;
using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Catalog;
using Key = DynamoKv.Engine.Primitives.Key;

namespace DynamoKv.Tests.UI.Views;

/// <summary>
/// Compares the labels for TTLs, last-write-wins, slow nodes, clocks and racks with the injected faults and with what
/// a client reads. The views stay open throughout a run, so that an outdated cache fails too.
/// </summary>
public sealed class CauseClaimPropertyTests : ViewTestBase
{
    private const int Steps = 16;

    /// <summary>A clock stops at its node's last reading, which can be one gossip round before the fault.</summary>
    private const double StoppedClockTolerance = 1.2;

    private static readonly Key Cart = Key.Of("cart");

    /// <summary>Ends between two checks, far enough from both that the checks' reads cannot race with it.</summary>
    private static readonly TimeSpan TimeToLive = TimeSpan.FromSeconds(4.5);

    private readonly HashSet<string> _situations = [];
    private readonly List<FaultAction> _faults = [];
    private readonly Dictionary<NodeId, Instant> _clockFloors = [];
    private IClusterSession _run = null!;
    private int _requests;

    private bool IsLastWriteWins => _run.Options.VersionMode == VersionMode.LastWriteWins;

    [Slow]
    [Fact]
    public void Labels_match_the_faults_and_what_a_client_reads()
    {
        var seed = 0UL;
        Gen.Const(() => ++seed).ForAll(CheckRun, iter: 12);

        Assert.Equal(["clock", "discarded", "expired", "rack", "slow"], _situations.Order(StringComparer.Ordinal));
    }

    private static ScenarioFile CreateScenario(ulong seed)
    {
        var demo = DemoFile.Create(seed, new Quorum(3, 3, 3));
        var nodes = demo.Cluster.Nodes;
        var cluster = demo.Cluster with
        {
            Racks = seed % 4 < 2 ? [("east", nodes[..2]), ("west", nodes[2..])] : [],
            Node = demo.Cluster.Node with
            {
                VersionMode = seed % 2 == 0 ? VersionMode.LastWriteWins : VersionMode.Dotted,
                Coordinator = CoordinatorChoice.AnyReplica,
            },
        };
        return demo with { Cluster = cluster, Background = null, ManualActions = [] };
    }

    private static string Read(IElement element, string selector) => element.QuerySelector(selector)?.TextContent ?? "";

    private void CheckRun(ulong seed)
    {
        // Nodes with skewed clocks disagree about expiration, so a run has either TTLs or skews.
        var (random, hasTtls) = (new DeterministicRandom(seed), seed % 3 == 0);
        _run = Harness.Runs.Create(CreateScenario(seed), seed: null);
        _faults.Clear();
        _clockFloors.Clear();
        Advance();
        using var ring = RenderPane(ViewKind.Ring);
        using var versions = RenderPane(ViewKind.Versions);
        Assert.Equal(IsLastWriteWins ? "Timestamps" : "Vector clocks", versions.Find("h2").TextContent);
        var latest = "";
        for (var step = 0; step < Steps; step++)
        {
            var node = _run.Ring.Members[random.NextInt32(5)].Id;
            if (step == 0 || random.NextInt32(2) == 0)
            {
                latest = $"item{step}";
                var content = WriteContent.Text(latest) with { TimeToLive = hasTtls ? TimeToLive : null };
                Assert.IsType<ClientResponse.Written>(
                    Send(node, new ClientRequest.Put(default, Cart, RequestOptions.None, content, null, false)));
            }
            else
            {
                ChangeFaults(random.NextInt32(hasTtls ? 4 : 8), $"fault{step}", node);
            }

            ring.Render(with => with.Add(it => it.Context, CreateContext()));
            versions.Render(with => with.Add(it => it.Context, CreateContext()));
            CheckNodes(ring);
            var read = (ClientResponse.Read)Send(node, SessionTestHarness.CreateGet("cart"));
            CheckValues(ring, versions, Assert.Single(read.Versions.Siblings), latest);
            var markers = TimelineMarker.CreateAll(_run, []);
            Assert.Equal(_faults.Count, markers.Count(marker => !marker.HasEndedAt(_run.LastEvent)));
        }

        Harness.Runs.Close(_run.Name);
    }

    private void ChangeFaults(int kind, string name, NodeId node)
    {
        foreach (var member in _run.Ring.Members)
        {
            _clockFloors[member.Id] = _run.Now + TimeSpan.FromSeconds(GetClockError(member.Id));
        }

        var delay = TimeSpan.FromMilliseconds(5);
        if (kind == 0 && _faults is [var oldest, ..])
        {
            _run.Controls!.Apply(new HealAction(oldest.Fault));
            _faults.RemoveAt(0);
        }
        else
        {
            _faults.Add(kind switch
            {
                < 2 => new SlowNodeAction(name, node, Latency.Constant(delay)),
                2 => new SlowNodeAction(name, node, Latency.Lognormal(delay, 0.1)),
                3 => new SlowDiskAction(name, node, Latency.Lognormal(delay, 0.1)),
                _ => new ClockAction(name, node, TimeSpan.FromSeconds(kind == 4 ? 5 : -20)),
            });
            _run.Controls!.Apply(_faults[^1]);
        }

        Advance();
    }

    private void CheckValues(
        IRenderedComponent<ViewPane> ring, IRenderedComponent<ViewPane> versions, Sibling read, string latest)
    {
        // No run deletes the key, so a tombstone in a response is an expired value.
        var isExpired = Note("expired", read.IsTombstone);
        var isDiscarded = Note("discarded", !isExpired && read.ValueAsText() != latest);
        Assert.Equal(
            [isExpired ? "expired" : read.ValueAsText()],
            ring.FindAll(".node .slip text").Select(label => label.TextContent).Distinct());
        var current = versions.FindAll(".version.is-current");
        Assert.Equal(isExpired ? [] : [read.ValueAsText()], current.Select(card => Read(card, ".slip text")));
        var latestCard = versions.FindAll(".version").Single(card => Read(card, ".slip text") == latest);
        Assert.Equal(isExpired ? "expired" : isDiscarded ? "✗ LWW" : "", Read(latestCard, ".version-lost"));
        if (IsLastWriteWins)
        {
            var shown = decimal.Parse(Read(latestCard, ".version-note").Split(' ')[1], CultureInfo.InvariantCulture);
            var winner = read.WrittenAt.Microseconds / 1_000_000m;
            Assert.InRange(shown, isDiscarded ? 0 : winner - 0.001m, winner + 0.001m);
            Assert.Empty(versions.FindAll(".clock-entry"));
        }
    }

    private void CheckNodes(IRenderedComponent<ViewPane> ring)
    {
        foreach (var (node, _, rack) in _run.Ring.Members)
        {
            var card = ring.Find($".node[aria-label^='Node {node}:']");
            var (tab, label) = (Read(card, ".node-faults"), card.GetAttribute("aria-label")!);
            var isSlow = _faults.Exists(
                one => ((one as SlowNodeAction)?.Node ?? (one as SlowDiskAction)?.Node) == node);
            var (expected, shown) = (GetClockError(node), ReadClockError(label));
            Assert.Equal(Note("slow", isSlow), tab.Contains("slow", StringComparison.Ordinal));
            Assert.Equal(Note("clock", shown is not null), tab.Contains("clock", StringComparison.Ordinal));
            Assert.Equal(expected, shown ?? 0, StoppedClockTolerance);
            Assert.Equal(
                Note("rack", rack is not null),
                Read(card, ".node-role").Contains(rack ?? "rack", StringComparison.Ordinal));
        }
    }

    /// <summary>Returns the seconds by which a clock should be ahead. A clock never runs backward.</summary>
    private double GetClockError(NodeId node) => Math.Max(
        _faults.OfType<ClockAction>().Where(one => one.Node == node).Sum(one => one.Offset.TotalSeconds),
        (_clockFloors.GetValueOrDefault(node, Instant.Zero) - _run.Now).TotalSeconds);

    private static double? ReadClockError(string label)
    {
        var match = Regex.Match(label, @"clock ([+-][\d.]+) (m?s)");
        var unit = match.Groups[2].Value == "ms" ? 0.001 : 1;
        return match.Success ? double.Parse(match.Groups[1].Value, CultureInfo.InvariantCulture) * unit : null;
    }

    /// <summary>Records that a situation occurred, so that the test fails if the runs stop producing it.</summary>
    private bool Note(string situation, bool hasOccurred)
    {
        _situations.UnionWith(hasOccurred ? [situation] : []);
        return hasOccurred;
    }

    private ClientResponse Send(NodeId via, ClientRequest request)
    {
        var id = new OperationId(via, ++_requests);
        _run.Controls!.Apply(new RequestAction(via, request with { Operation = id }));
        Advance();
        return _run.Current.Head.Operations.Single(one => one.Id == id).Response!;
    }

    private void Advance() =>
        _run.Controls!.AdvanceTo(_run.Now + TimeSpan.FromSeconds(2), TestContext.Current.CancellationToken);

    private ViewContext CreateContext()
    {
        using var viewer = new RunViewer(_run, Harness.Time, _run.LastEvent);
        return new ViewContext(_run, viewer.State, new Selection { Key = Cart }, Host);
    }

    private IRenderedComponent<ViewPane> RenderPane(ViewKind kind) => BunitContext.Render<ViewPane>(with =>
        with.Add(it => it.Descriptor, ViewCatalog.Find(kind)!).Add(it => it.Context, CreateContext()));
}

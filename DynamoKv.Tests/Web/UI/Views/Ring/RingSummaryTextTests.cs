// Tests the caption above the ring.
using DynamoKv.Engine.Projections;
using DynamoKv.Web.UI.Views.Ring;
using DynamoKv.Web.UI.Views.State;

namespace DynamoKv.Tests.UI.Views.Ring;

public sealed class RingSummaryTextTests
{
    private static readonly Key Cart = Key.Of("cart");
    private static readonly HashRing TwoNodeRing = HashRing.Build([new RingMember(new NodeId("A")), new RingMember(new NodeId("B"))], new RingOptions());

    [Fact]
    public void The_caption_says_whether_a_down_node_has_all_siblings_on_disk()
    {
        var (a, b) = (new NodeId("A"), new NodeId("B"));
        var (milk, tea) = (Projections.EventLogBuilder.CreateVersions("milk", 1), Projections.EventLogBuilder.CreateVersions("tea", 2));
        var both = SiblingSet.Of([.. milk.Siblings, .. tea.Siblings]);
        var known = ClusterSnapshot.Before([a, b]);
        NodeView CreateNodeView(NodeId node, SiblingSet held, NodeCondition condition) => known.Nodes[node] with
        {
            Condition = condition,
            Rows = known.Nodes[node].Rows.SetItem(Cart, held),
        };

        string BuildCaption(SiblingSet onDisk) => RingSummaryText.Format(RingLayout.Create(
            TwoNodeRing,
            known with
            {
                Nodes = known.Nodes.SetItem(a, CreateNodeView(a, both, NodeCondition.Up))
                .SetItem(b, CreateNodeView(b, onDisk, NodeCondition.Down))
            },
            Cart, 2))!;
        Assert.Contains(TextTemplate.Format(RingText.LeadUnavailablePartial, b, "down"), BuildCaption(milk), StringComparison.Ordinal);
        Assert.Contains(TextTemplate.Format(RingText.LeadUnavailableCurrent, b, "down"), BuildCaption(both), StringComparison.Ordinal);
    }

    [Fact]
    public void A_fault_comes_before_the_list_of_replicas()
    {
        var known = ClusterSnapshot.Before(TwoNodeRing.Members.Select(member => member.Id));
        var down = known.Nodes[new NodeId("B")] with { Condition = NodeCondition.Down };
        var scene = RingLayout.Create(TwoNodeRing, known with { Nodes = known.Nodes.SetItem(down.Id, down) }, Cart, 2);

        Assert.StartsWith("B is down. Replicas for cart:", RingSummaryText.Format(scene), StringComparison.Ordinal);
    }

    [Fact]
    public void A_key_that_a_real_node_may_hold_is_not_reported_as_missing()
    {
        var known = ClusterSnapshot.Before(TwoNodeRing.Members.Select(member => member.Id));
        Assert.EndsWith(RingText.LeadNotWritten, RingSummaryText.Format(RingLayout.Create(TwoNodeRing, known, Cart, 2)), StringComparison.Ordinal);

        var reportingNode = known.Nodes[new NodeId("A")] with { Told = new NodeStatusReport(Instant.Zero, 1_000, []) };
        var partly = known with { Nodes = known.Nodes.SetItem(reportingNode.Id, reportingNode) };
        Assert.Matches($"^{TextTemplate.Format(RingText.Lead, Cart, "[AB], [AB]")}$", RingSummaryText.Format(RingLayout.Create(TwoNodeRing, partly, Cart, 2)));
        var row = Assert.Single(KeyReplicaComparison.SelectKeys(partly, partly.Nodes, new Engine.Membership.Placement(TwoNodeRing, null, 0), new NodeOptions(), Cart));
        Assert.DoesNotContain(TwoNodeRing.Members, member => row.IsMissing(member.Id));
    }

    [Fact]
    public void The_caption_names_each_fallback_node_and_the_replica_it_replaces()
    {
        var known = ClusterSnapshot.Before([new("A"), new("B"), new("C"), new("D")]);
        var hint = ImmutableSortedDictionary<Key, HintView>.Empty.Add(Cart, new HintView(Instant.Zero, Projections.EventLogBuilder.CreateVersions("milk", 1)));
        var nodes = known.Nodes.ToImmutableSortedDictionary(node => node.Key, node => node.Key.Value switch
        {
            "C" => node.Value with { Hints = node.Value.Hints.Add(new NodeId("A"), hint) },
            "D" => node.Value with { Hints = node.Value.Hints.Add(new NodeId("B"), hint) },
            _ => node.Value with { Condition = NodeCondition.Down },
        });

        Assert.EndsWith(
            ". C holds a hint for A. D holds a hint for B.",
            RingSummaryText.Format(RingLayout.Create(TwoNodeRing, known with { Nodes = nodes }, Cart, 2)),
            StringComparison.Ordinal);
    }
}

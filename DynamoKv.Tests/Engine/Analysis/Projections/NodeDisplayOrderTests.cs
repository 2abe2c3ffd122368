// Tests the stable display index that the UI uses to distinguish nodes.
using DynamoKv.Engine.Projections;

namespace DynamoKv.Tests.Projections;

public sealed class NodeDisplayOrderTests
{
    [Fact]
    public void New_node_gets_the_next_display_index_regardless_of_its_name()
    {
        var story = new EventLogBuilder().Append(new NodeId("Z"), new TraceEvent.Started(1, 0)).Append(new NodeId("AB"), new TraceEvent.Started(1, 0));

        Assert.Equal(["A", "B", "C", "D", "Z", "AB"], GetNamesInDisplayOrder(story.Snapshot));
        Assert.Equal(["A", "B", "C", "D", "Z", "AB"], GetNamesInDisplayOrder(story.Append(new NodeId("Z"), new TraceEvent.Started(2, 0)).Snapshot));
    }

    [Fact]
    public void Node_names_are_sorted_in_natural_order()
    {
        var names = Enumerable.Range(1, 12).Select(number => $"node-{number}").ToArray();
        Assert.Equal(names, GetNamesInDisplayOrder(ClusterSnapshot.Before(names.Reverse().Select(name => new NodeId(name)))));
    }

    [Fact]
    public void Live_member_order_does_not_depend_on_discovery_order()
    {
        string[] names = ["node-10", "node-2", "node-1"];
        var discovered = names.Select((name, index) => new LogEntry(index + 1, Instant.Zero, null, 0, new WorldEvent.MemberFound(new NodeId(name), "http://127.0.0.1:1")));

        Assert.Equal(["node-1", "node-2", "node-10"], GetNamesInDisplayOrder(ClusterSnapshot.Before([]).Apply([.. discovered])));
    }

    private static IEnumerable<string> GetNamesInDisplayOrder(ClusterSnapshot snapshot)
    {
        Assert.Equal(Enumerable.Range(0, snapshot.Nodes.Count), snapshot.Nodes.Values.Select(node => node.Place).Order());
        return snapshot.Nodes.Values.OrderBy(node => node.Place).Select(node => node.Id.Value);
    }
}

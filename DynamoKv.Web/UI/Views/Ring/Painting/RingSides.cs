namespace DynamoKv.Web.UI.Views.Ring.Painting;

/// <summary>Describes how the sides of a partition lie around the ring. The nodes keep their clockwise order.</summary>
internal sealed class RingSides
{
    private readonly RingLayout _scene;

    public RingSides(RingLayout scene)
    {
        _scene = scene;
        var members = scene.Nodes
            .Select((node, index) => (First: index, Side: scene.Network.GetSide(node.View.Id) ?? 0))
            .Where(member => member.Side > 0).ToArray();
        Runs = [.. members.Where((member, index) => member.Side != members[index == 0 ? ^1 : index - 1].Side)];
    }

    /// <summary>The runs of neighbors that share a side, clockwise, each with the index of its first node.</summary>
    public ImmutableArray<(int First, int Side)> Runs { get; }

    /// <summary>True if some side has several runs, so that a node's position does not show its side.</summary>
    public bool AreInterleaved => Runs.Length > _scene.Network.Sides.Length;

    /// <summary>Returns the mean direction from the center of the ring to the nodes of a side.</summary>
    public Point GetDirection(int side)
    {
        var members = _scene.Network[side].Nodes;
        var places = _scene.Nodes.Index().Where(node => members.Contains(node.Item.View.Id))
            .Select(node => default(Point).Orbit((double)node.Index / _scene.Nodes.Length, 1)).ToArray();
        return new Point(places.Average(place => place.X), places.Average(place => place.Y));
    }
}

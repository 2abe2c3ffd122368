namespace DynamoKv.Web.UI.Views.Ring.Painting;

/// <summary>Moves a client into the empty space nearest to its node, so that no card covers its arrow.</summary>
internal static class ClientPlacer
{
    private const double Gap = 5;
    private const double GridPitch = 16;

    /// <summary>The room around the ring for the walk and the names of keys.</summary>
    private const double RingMargin = 36;

    public static RingFrame MoveNearEntry(RingLayout scene, RingFrame frame)
    {
        var client = frame.Insets.FirstOrDefault(inset => inset.PointsAt is not null);
        var index = scene.Nodes.TakeWhile(node => node.View.Id != client?.PointsAt).Count();
        if (client is null || index == scene.Nodes.Length)
        {
            return frame;
        }

        var (entry, (width, height)) = (frame.Nodes[index].Center, client.Size);
        var others = frame.Insets.Remove(client).Select(inset => inset.Box.Grow(Gap - 1)).ToArray();
        bool IsClear(Bounds box)
        {
            var arrow = new Curve(box.Center, box.Center.Toward(entry, 0.5), entry);
            return !others.Any(other => other.Overlaps(box)
                || arrow.Sample().Any(share => other.DistanceTo(arrow.At(share)) < Gap));
        }

        var places =
            from x in ListOffsets(frame.Size.Width - width)
            from y in ListOffsets(frame.Size.Height - height)
            let box = new Bounds(x, y, width, height)
            where box.DistanceTo(frame.Center) >= frame.Radius + RingMargin
            select box;
        var best = places.Append(client.Box).OrderBy(box => box.Center.DistanceTo(entry)).Where(IsClear)
            .FirstOrDefault(client.Box);
        return frame with { Insets = frame.Insets.Replace(client, client with { Box = best }) };
    }

    private static IEnumerable<double> ListOffsets(double room) =>
        room < 2 * Gap ? [] : Enumerable.Sequence(Gap, room - Gap, GridPitch).Append(room - Gap);
}

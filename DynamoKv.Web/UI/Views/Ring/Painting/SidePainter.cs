namespace DynamoKv.Web.UI.Views.Ring.Painting;

/// <summary>Draws a partition: a shaded area for each side, and either walls or a mark on each node.</summary>
internal sealed class SidePainter(RingLayout scene, RingFrame frame)
{
    private const int WallDirections = 360;
    private const int ArcStepsPerTurn = 96;
    private const double Clearance = 4;
    private const double DiscMarkRadius = 4.5;
    private const double LabelDrop = 0.6; // The label of a wall stays below the arrows that cross the middle.

    private readonly RingSides _sides = new(scene);

    /// <summary>The boxes that labels must avoid.</summary>
    public IEnumerable<Bounds> MarkBoxes => LocateMarks().Select(mark => mark.Box);

    private double OuterRadius => frame.Radius - RingFrame.BandWidth + Clearance;

    /// <summary>Returns a free place on the wall of a one-way partition for its label, or null.</summary>
    public Bounds? LocateWallLabel()
    {
        if (frame.IsSpread || _sides.Runs.Length != 2 || scene.Network.SideLinks.IsEmpty)
        {
            return null;
        }

        var (ends, size) = (ListWall(SplitAreas()[0]), SideLinkLabels.Measure(scene.Network));
        var wanted = frame.Center.Offset(0, LabelDrop * frame.Radius);
        var wall = new Curve(ends[1], ends[1].Toward(ends[2], 0.5), ends[2]);
        return new FreeSpace(frame.Size, frame.Boxes.Select(box => box.Grow(Clearance))).Take(wall.Sample()
            .Select(share => Bounds.Around(wall.At(share), size.Width, size.Height))
            .Where(box => box.ReachFrom(frame.Center) <= OuterRadius).OrderBy(box => box.Center.DistanceTo(wanted)));
    }

    public void PaintAreas(Drawing drawing)
    {
        if (scene.Network.Sides.IsEmpty)
        {
            return;
        }

        if (frame.IsSpread)
        {
            PaintStrips(drawing);
            return;
        }

        var areas = SplitAreas();
        foreach (var area in areas)
        {
            drawing.Path($"M{string.Join('L', ListOutline(area))}Z", SideStyle.GetShadeClass(scene.Network[area.Side]));
        }

        if (!_sides.AreInterleaved)
        {
            var walls = ListWalls(areas).Select(wall => $"M{string.Join('L', wall.Distinct())}");
            if (string.Concat(walls) is { Length: > 0 } path)
            {
                drawing.Path(path, "wall");
            }
        }
    }

    public void PaintMarks(Drawing drawing)
    {
        foreach (var (node, side, box) in LocateMarks())
        {
            var members = RingSummaryText.FormatSome(scene.Network[side].Nodes, RingNetwork.MaxNamesPerSide);
            var mark = drawing.Group("node-side", TextTemplate.Format(RingText.SideLabel, node, members));
            SideStyle.PaintMark(mark, box.Center, scene.Network[side], box.Width / 2);
        }
    }

    private IEnumerable<(NodeId Node, int Side, Bounds Box)> LocateMarks() => frame.IsSpread || !_sides.AreInterleaved
        ? []
        : scene.Nodes.Zip(frame.Nodes, (node, box) =>
                (Node: node.View.Id, Side: scene.Network.GetSide(node.View.Id) ?? 0, Box: LocateMark(box)))
            .Where(mark => mark.Side > 0);

    /// <summary>A card has its mark on the corner that its faults leave free, and a disc on its inner edge.</summary>
    private Bounds LocateMark(Bounds node)
    {
        if (frame.HasCards)
        {
            return Bounds.Around(node.At(1, 1), 2 * SideStyle.MarkRadius, 2 * SideStyle.MarkRadius);
        }

        var radius = node.Width > NodeDisc.Small ? SideStyle.MarkRadius : DiscMarkRadius;
        var share = ((node.Width / 2) + radius - 1) / node.Center.DistanceTo(frame.Center);
        return Bounds.Around(node.Center.Toward(frame.Center, share), 2 * radius, 2 * radius);
    }

    private void PaintStrips(Drawing drawing)
    {
        var strips = scene.Nodes.Zip(frame.Nodes, (node, box) =>
            (Box: frame.GetSideAround(box), Side: scene.Network.GetSide(node.View.Id) ?? 1))
            .DistinctBy(strip => strip.Box).ToArray();
        foreach (var (box, side) in strips)
        {
            drawing.Rect(box.Grow(-2), SideStyle.GetShadeClass(scene.Network[side]), 10);
        }

        foreach (var (previous, (box, side)) in strips.Zip(strips.Skip(1)))
        {
            if (scene.Network.HasWall(previous.Side, side))
            {
                drawing.Line(box.At(0, 0), box.X > 0 ? box.At(0, box.Height) : box.At(box.Width, 0), "wall");
            }
        }
    }

    private Area[] SplitAreas() => SplitAlongChord() ?? SplitBetweenRuns();

    /// <summary>Splits two sides along the straight line that leaves the most room. Null if there is none.</summary>
    private Area[]? SplitAlongChord()
    {
        if (_sides.Runs.Length != 2)
        {
            return null;
        }

        var boxes = scene.Nodes.Zip(frame.Nodes)
            .ToLookup(pair => scene.Network.GetSide(pair.First.View.Id), pair => pair.Second);

        // A wall may pass under the corner of a card, but not under a disc.
        var (best, areas) = (frame.HasCards ? double.NegativeInfinity : 0, (Area[]?)null);
        for (var step = 0; step < WallDirections; step++)
        {
            var turn = (double)step / WallDirections;
            var normal = default(Point).Orbit(turn, 1);
            double Project(Bounds box) =>
                ((box.Center.X - frame.Center.X) * normal.X) + ((box.Center.Y - frame.Center.Y) * normal.Y);
            double Reach(Bounds box) => !frame.HasCards ? box.Width / 2
                : ((Math.Abs(normal.X) * box.Width) + (Math.Abs(normal.Y) * box.Height)) / 2;
            var near = boxes[1].Max(box => Project(box) + Reach(box));
            var far = boxes[2].Min(box => Project(box) - Reach(box));
            var offset = (near + far) / 2;
            if (far - near > best && boxes[1].Max(Project) < offset - 1 && boxes[2].Min(Project) > offset + 1)
            {
                var half = Math.Acos(offset / OuterRadius) / Math.Tau;
                best = far - near;
                areas = [new(1, turn + half, 1 - (2 * half), OuterRadius), new(2, turn - half, 2 * half, OuterRadius)];
            }
        }

        return areas;
    }

    /// <summary>Gives each run an area whose borders pass between the nodes and join just inside them.</summary>
    private Area[] SplitBetweenRuns()
    {
        static double Wrap(double turn) => turn - Math.Floor(turn);
        double GetTurn(int index)
        {
            var place = frame.Nodes[(index + frame.Nodes.Length) % frame.Nodes.Length].Center;
            return Math.Atan2(place.X - frame.Center.X, frame.Center.Y - place.Y) / Math.Tau;
        }

        var borders = _sides.Runs
            .Select(run => GetTurn(run.First) - (Wrap(GetTurn(run.First) - GetTurn(run.First - 1)) / 2)).ToArray();
        var inner = Math.Max(0, frame.Nodes.Concat(MarkBoxes).Min(box => box.DistanceTo(frame.Center)) - Clearance);
        return [.. _sides.Runs.Select((run, index) => new Area(
            run.Side, borders[index], Wrap(borders[(index + 1) % borders.Length] - borders[index]), inner))];
    }

    /// <summary>Each area ends where the next one starts, so the wall at its end is drawn only once.</summary>
    private IEnumerable<Point[]> ListWalls(Area[] areas)
    {
        if (areas.Length == 2)
        {
            return [ListWall(areas[0])];
        }

        // A side that reaches another side stays open toward the center.
        var corners = scene.Network.SideLinks.IsEmpty ? 3 : 2;
        return areas.Where((area, index) => scene.Network.HasWall(areas[index == 0 ? ^1 : index - 1].Side, area.Side))
            .Select(area => ListWall(area)[..corners]);
    }

    private Point[] ListWall(Area area) =>
    [
        frame.Center.Orbit(area.Start, OuterRadius), frame.Center.Orbit(area.Start, area.InnerRadius),
        frame.Center.Orbit(area.End, area.InnerRadius), frame.Center.Orbit(area.End, OuterRadius),
    ];

    private IEnumerable<Point> ListOutline(Area area)
    {
        var steps = (int)Math.Ceiling(area.Span * ArcStepsPerTurn);
        return ListWall(area).Concat(Enumerable.Range(1, steps - 1)
            .Select(step => frame.Center.Orbit(area.End - (area.Span * step / steps), OuterRadius)));
    }

    /// <summary>A part of the ring's inside. Its start and span are fractions of the circle.</summary>
    private sealed record Area(int Side, double Start, double Span, double InnerRadius)
    {
        public double End => Start + Span;
    }
}

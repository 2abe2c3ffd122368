namespace DynamoKv.Web.UI.Views.Ring.Painting;

/// <summary>Draws what lies on the band: tokens, keys, and the walk from the selected key to its replicas.</summary>
internal sealed class BandPainter(RingLayout scene, HashRing ring, RingFrame frame, IEnumerable<Bounds> sideMarks)
{
    private const int MaxLabeledKeys = 12;
    private const int MaxSeparatedTokens = 130;
    private const double WalkOffset = 20;
    private const double StopSize = 20;

    private static readonly double[] TokenNameOffsets = [0, -27, 27, -54, 54];
    private static readonly double[] TokenNameShifts = [0, -23, 23];

    private readonly FreeSpace _space =
        new(frame.Size, frame.Nodes.Concat(frame.Insets.Select(inset => inset.Box)).Concat(sideMarks));

    public void Paint(Drawing drawing)
    {
        var walk = drawing.Group("walk");
        var tokens = ring.Tokens.Length > MaxSeparatedTokens ? [] : ring.Tokens;
        drawing.Path(
            string.Concat(tokens.Where(HasSeparator).Select(token => RingGeometry.ToTurns(token.Position))
                .Select(turn => $"M{frame.At(turn, -11)}L{frame.At(turn, 11)}")),
            "token stroke ink-stage is-thick");
        var (keys, labels) = (drawing.Group("keys"), drawing.Group("walk"));
        if (scene.Keys.FirstOrDefault(key => key.IsSelected) is { } selected && !scene.Walk.IsEmpty)
        {
            PaintWalk(walk, labels, selected);
            _space.Occupy(Bounds.Around(frame.At(RingGeometry.ToTurns(selected.Position)), 14, 14));
        }

        // The nodes are in alphabetical order, so with one token per node, the names show the order on the ring.
        foreach (var token in tokens.Where(_ => scene.NamesTokensOf(ring)))
        {
            var turn = RingGeometry.ToTurns(token.Position);
            if (_space.Take(ListTokenNamePlaces(turn)) is { } box)
            {
                var style = scene.GetStyle(token.Node);
                var isNamed = scene.Subject is { HasTokens: true } subject && subject.Nodes.Contains(token.Node);
                var mark = labels.Group(
                    isNamed ? "token-mark is-named " + style.HueClass : "token-mark",
                    new RingHoverTarget(Position: token.Position).Describe(ring, scene));
                if (isNamed)
                {
                    mark.Circle(box.Center, 14, "focus-frame");
                }

                mark.Badge(box.Center.Offset(-11, 0), NodeDisc.Abbreviate(token.Node), style, "token-name");
            }
        }

        foreach (var key in scene.Keys.OrderByDescending(key => (key.IsSelected, IsSubject(key)))
            .Where(key => IsSubject(key) || key.IsMoving || frame.IsDetailed || scene.Keys.Length <= MaxLabeledKeys))
        {
            PaintKey(keys, key);
        }
    }

    /// <summary>Beginners have not met tokens, so their picture separates only the shares of different nodes.</summary>
    private bool HasSeparator(Token token) => !scene.IsSimplified
        || RingSteps.OwnerOf(ring, token.Position) != RingSteps.OwnerOf(ring, new(unchecked(token.Position.Value + 1)));

    /// <summary>Prefers the token itself, then a place inside or outside it, and then a place beside it.</summary>
    private IEnumerable<Bounds> ListTokenNamePlaces(double turn) =>
        from sideways in TokenNameShifts
        from offset in TokenNameOffsets
        select Bounds.Around(frame.At(turn + (sideways / (Math.Tau * frame.Radius)), offset), 18, 18);

    private bool IsSubject(KeyMark key) => key.IsSelected || scene.Subject?.Keys.Contains(key.Key) == true;

    private void PaintWalk(Drawing band, Drawing labels, KeyMark key)
    {
        var start = RingGeometry.ToTurns(key.Position);
        var (spacing, last) = ((StopSize + 3) / (Math.Tau * frame.Radius), start);
        var stops = new List<(WalkStep Step, double Turn)>();
        foreach (var step in scene.Walk.Where(step => step.Rank is not null))
        {
            var (range, turn) = (ring.PartitionOf(step.Token.Position), RingGeometry.ToTurns(step.Token.Position));
            var share = scene.IsSimplified ? RingShare.Find(ring, step.Token.Position) : new RingShare(
                RingSteps.OwnerOf(ring, range.End), RingGeometry.ToTurns(range.Start),
                (double)range.Length / RingPosition.Count);
            band.Path(frame.Arc(share.Start, share.Length), "walk-range " + scene.GetStyle(share.Owner).HueClass);
            turn = (turn < start ? turn + 1 : turn) - (scene.IsSimplified ? GetTurnsPastMiddle(share, turn) : 0);
            stops.Add((step, last = Math.Max(turn, last + spacing)));
        }

        if (frame.Insets.FirstOrDefault(inset => inset.IsMagnifier) is { } magnifier)
        {
            var edge = magnifier.Box.EdgeToward(frame.At(start));
            var crossesRing = frame.At(start).Toward(edge, 0.5).DistanceTo(frame.Center) < frame.Radius;
            band.Path(crossesRing ? "" : $"M{frame.At(start)}L{edge}", "stroke ink-quiet is-thin is-dashed");
            return;
        }

        Bounds Locate(double turn, double offset) => Bounds.Around(frame.At(turn, offset), StopSize, StopSize);
        var offset = stops.TrueForAll(stop => _space.IsFree(Locate(stop.Turn, WalkOffset))) ? WalkOffset : 0;
        band.Path($"M{frame.At(start)}L{frame.At(start, offset)}{frame.Arc(start, last - start, offset)}", "stroke");
        foreach (var (step, turn) in stops)
        {
            _space.Occupy(Locate(turn, offset));
            var stop = labels.Group("walk-stop " + scene.GetStyle(step.Token.Node).HueClass);
            stop.Circle(frame.At(turn, offset), StopSize / 2, "solid ink-hue");
            stop.CenteredText(
                frame.At(turn, offset), TextTemplate.Format("{0}", step.Rank), PictureFont.SmallBold, "ink-on-hue");
        }
    }

    private static double GetTurnsPastMiddle(RingShare share, double turn) =>
        ((turn - share.Start + 1) % 1) - (share.Length / 2);

    private void PaintKey(Drawing drawing, KeyMark key)
    {
        var turn = RingGeometry.ToTurns(key.Position);
        var mark = drawing.Button(
            key.IsMoving ? "key-dot is-moving" : "key-dot", key.Description, new(Key: key.Key), key.IsSelected);
        var (center, isSubject) = (frame.At(turn), IsSubject(key));
        mark.Circle(center, key.IsSelected ? 6 : OverlappingKeyMarkers.HitDistance, "focus-frame");
        var (radius, fill) = key.IsSelected ? (6, "key-core")
            : key.IsMoving ? (4, "hollow")
            : (isSubject ? 5 : 2.5, "solid");
        mark.Circle(center, radius, fill);
        if (!isSubject && scene.Keys.Length > MaxLabeledKeys)
        {
            return;
        }

        var font = isSubject ? PictureFont.Bold : PictureFont.Small;
        var name = font.Fit(TextTemplate.FormatKey(key.Key), isSubject ? 130 : 90);
        var (width, reach) = (font.Measure(name) + 6, isSubject ? 8 : 3);
        var clearance = key.IsSelected && scene.HasRanks ? WalkOffset + 2 : 10;
        var candidates =
            from column in Enumerable.Range(-3, 7)
            from row in Enumerable.Range(-reach, (2 * reach) + 1)
            where row >= 0 || !scene.IsSimplified
            let box = Bounds.Around(center.Offset(column * ((width / 4) + 7), row * 11), width, 18)
            let isOutside = box.DistanceTo(frame.Center) > frame.Radius + clearance
            let coversBand = !isOutside && box.ReachFrom(frame.Center) >= frame.Radius - 10
            where !coversBand || (key.IsSelected && scene.Subject is not null) // A lesson's key must have a name.
            let meetsArrow = scene.IsSimplified && row < 3 // The client's arrow passes above and beside the key.
            orderby coversBand, meetsArrow,
                box.DistanceTo(center) + (box.Center.DistanceTo(center) / 8) + (isOutside ? 0 : 25)
            select box;
        if (_space.Take(candidates) is { } label)
        {
            mark.Line(Bounds.Around(center, 10, 10).EdgeToward(label.Center), label.EdgeToward(center),
                "stroke is-thin ink-quiet");
            mark.CenteredText(
                label.Center, name, font, isSubject ? "key-name text-halo" : "key-name text-halo ink-quiet");
        }
    }
}

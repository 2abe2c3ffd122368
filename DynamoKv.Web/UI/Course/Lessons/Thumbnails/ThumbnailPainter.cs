using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Acts;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Web.UI.Views.Ring;

namespace DynamoKv.Web.UI.Course.Lessons.Thumbnails;

/// <summary>
/// Sketches a lesson's topic with its nodes, ring, quorum and values. Nothing is simulated, so the sketches of
/// measurements are schematic and have no scale.
/// </summary>
internal sealed class ThumbnailPainter
{
    private const int MaxNodes = 10;
    private const int MaxTokensPerNode = 16;
    private const int MaxReplicas = 5;
    private const int MaxValueLength = 6;
    private const int RingSegments = 120;
    private const double MiddleX = ThumbnailCanvas.Width / 2.0;
    private const double MiddleY = ThumbnailCanvas.Height / 2.0;

    private readonly ThumbnailCanvas _canvas = new();
    private readonly ClusterSnapshot _cluster;
    private readonly HashRing _ring;
    private readonly Quorum _quorum;
    private readonly Key _key;
    private readonly string[] _values;
    private readonly ImmutableArray<NodeId> _preferenceList;

    private ThumbnailPainter(Lesson lesson)
    {
        var cluster = lesson.Scenario.Cluster;
        var puts = lesson.Steps.SelectMany(step => step is LessonStep.Demonstration hook ? hook.Play : step.Path)
            .OfType<LessonAct.Ask>().Where(request => request.Kind == OperationKind.Put).ToArray();
        var members = cluster.Members.Take(MaxNodes)
            .Select(member => member with { Tokens = Math.Min(member.Tokens, MaxTokensPerNode) });
        _cluster = ClusterSnapshot.Before(cluster.Nodes);
        _ring = HashRing.Build(members, cluster.Ring);
        _quorum = cluster.Node.Quorum;
        _key = puts.FirstOrDefault()?.Key ?? Key.Of(lesson.Id);
        _values = [.. puts.Select(put => put.Value)
            .Where(value => value.Length is > 0 and <= MaxValueLength).Distinct()];
        _preferenceList = _ring.PreferenceListOf(_key, _ring.Members.Length);
    }

    private int ReplicaCount => Math.Min(_quorum.N, MaxReplicas);

    public static ThumbnailCanvas Paint(Lesson lesson)
    {
        var painter = new ThumbnailPainter(lesson);
        Action paint = LessonTopicDetector.Detect(lesson) switch
        {
            LessonTopic.Placement => painter.PaintPlacement,
            LessonTopic.Load => painter.PaintLoad,
            LessonTopic.VectorClocks => painter.PaintVectorClocks,
            LessonTopic.LastWriteWins => painter.PaintLastWriteWins,
            LessonTopic.Quorums => painter.PaintQuorums,
            LessonTopic.Staleness => painter.PaintStaleness,
            LessonTopic.Handoff => painter.PaintHandoff,
            LessonTopic.MerkleTrees => painter.PaintMerkleTree,
            LessonTopic.Gossip => painter.PaintGossip,
            LessonTopic.Latency => painter.PaintLatency,
            LessonTopic.Partition => painter.PaintPartition,
            _ => painter.PaintReplication,
        };
        paint();
        return painter._canvas;
    }

    private void PaintReplication()
    {
        var (client, count) = (new Point(70, MiddleY), Math.Min(ReplicaCount, 3));
        _canvas.AddDisc("ink-fill", new Point(client.X, client.Y - 9), 7);
        _canvas.Shapes.Add(("ink-fill", $"M{new Point(client.X - 13, client.Y + 14)}a13 13 0 0 1 26 0Z"));
        for (var index = 0; index < count; index++)
        {
            var replica = new Point(195, Spread(MiddleY, index, count, 40));
            _canvas.AddArrow("ink", client, replica);
            AddNode(index, replica);
            _canvas.AddValue(GetValue(0), replica with { X = 246 });
        }
    }

    private void PaintPlacement()
    {
        var center = new Point(96, MiddleY);
        var owners = Enumerable.Range(0, RingSegments).ToLookup(segment =>
            _ring.PreferenceList(new RingPosition((uint)(segment * RingPosition.Count / RingSegments)), 1)[0]);
        foreach (var segments in owners)
        {
            // Each segment overlaps the next one slightly, because antialiasing would leave a seam.
            var path = string.Concat(segments.Select(at =>
                $"M{OnRing(at / (double)RingSegments)}L{OnRing((at + 1.3) / RingSegments)}"));
            _canvas.Shapes.Add(($"hue-band {GetStyle(segments.Key).HueClass}", path));
        }

        _canvas.AddDisc("written", OnRing(RingGeometry.ToTurns(RingPosition.OfKey(_key))), 8);
        _canvas.AddArrow("ink", new Point(138, MiddleY), new Point(202, MiddleY));
        for (var index = 0; index < Math.Min(ReplicaCount, 3); index++)
        {
            AddNode(index, new Point(204 + (index * 36), MiddleY));
        }

        Point OnRing(double turn) => ThumbnailCanvas.Move(center, (turn - 0.25) * Math.Tau, 46);
    }

    private void PaintLoad()
    {
        var shares = _ring.Shares();
        var (scale, gap) = (92 / shares.Max(share => share.Share), 220.0 / shares.Length);
        foreach (var (index, (node, share)) in shares.Index())
        {
            var x = Spread(MiddleX, index, shares.Length, gap) - (gap * 0.35);
            _canvas.AddBox($"hue-fill {GetStyle(node).HueClass}", x, 114 - (share * scale), gap * 0.7, share * scale);
        }

        var mean = 114 - (scale / shares.Length);
        _canvas.AddLine("ink absent", new Point(30, mean), new Point(290, mean));
        _canvas.AddLine("ink", new Point(30, 114), new Point(290, 114));
    }

    private void PaintVectorClocks()
    {
        var (first, second, third) = (GetNode(0), GetNode(1), GetNode(2));
        Point[] versions = [new(44, MiddleY), new(140, 32), new(140, 104), new(252, MiddleY)];
        _canvas.AddLine("ink", versions[0], versions[1], versions[3], versions[2], versions[0]);
        _canvas.AddValue($"{first}:1", versions[0], isOld: true);
        _canvas.AddValue($"{first}:1 {second}:1", versions[1], isOld: true);
        _canvas.AddValue($"{first}:1 {third}:1", versions[2], isOld: true);
        _canvas.AddValue($"{first}:2 {second}:1 {third}:1", versions[3]);
    }

    private void PaintLastWriteWins()
    {
        _canvas.AddArrow("ink", new Point(10, 98), new Point(310, 98));
        for (var index = 0; index < 3; index++)
        {
            var (x, isLost) = (Spread(MiddleX, index, 3, 84), index < 2);
            _canvas.AddLine("ink", new Point(x, 44), new Point(x, 98));
            _canvas.AddValue(GetValue(index), new Point(x, 44), isLost);
            AddNode(index, new Point(x, 98));
            if (isLost)
            {
                _canvas.AddLine("alarm", new Point(x - 26, 56), new Point(x + 26, 32));
            }
        }
    }

    private void PaintQuorums()
    {
        var count = ReplicaCount;
        for (var index = 0; index < count; index++)
        {
            AddNode(index, new Point(GetX(index), MiddleY));
        }

        // Majorities always overlap, whereas the lesson may start with quorums that do not.
        var majority = (count / 2) + 1;
        AddBracket($"W = {majority}", 0, majority - 1, -1);
        AddBracket($"R = {majority}", count - majority, count - 1, 1);

        double GetX(int index) => Spread(MiddleX, index, count, 58);

        void AddBracket(string label, int first, int last, int side)
        {
            var (left, right) = (GetX(first) - 22, GetX(last) + 22);
            var (near, far) = (MiddleY + (side * 18), MiddleY + (side * 28));
            _canvas.AddLine("ink", new(left, near), new(left, far), new(right, far), new(right, near));
            _canvas.Labels.Add(("", new Point((left + right) / 2, MiddleY + (side * 41)), label));
        }
    }

    private void PaintStaleness()
    {
        for (var index = 0; index < 3; index++)
        {
            var (y, arrival) = (Spread(MiddleY, index, 3, 38), 84 + (index * index * 22) + (index * 28));
            AddNode(index, new Point(44, y));
            _canvas.AddLine("ink absent", new Point(66, y), new Point(arrival, y));
            _canvas.AddBox("written", arrival, y - 10, 290 - arrival, 20);
            _canvas.Labels.Add(("on-written", new Point(arrival + 30, y), GetValue(0)));
        }
    }

    private void PaintHandoff()
    {
        var (coordinator, fallback, target) = (new Point(56, 42), new Point(MiddleX, 86), new Point(264, 42));
        _canvas.AddLine("ink absent", coordinator with { X = 78 }, target with { X = 200 });
        _canvas.AddLine("alarm", new Point(208, 36), new Point(220, 48));
        _canvas.AddLine("alarm", new Point(208, 48), new Point(220, 36));
        _canvas.AddArrow("ink", coordinator, fallback);
        _canvas.AddArrow("ink absent", fallback, target);
        AddNode(0, coordinator);
        AddNode(_quorum.N, fallback);
        AddNode(1, target, isDown: true);
        _canvas.AddValue(GetValue(0), fallback with { Y = 115 });
    }

    private void PaintMerkleTree()
    {
        const int Depth = 3;
        const int DifferingLeaf = 5;
        for (var level = Depth; level >= 0; level--)
        {
            for (var index = 0; index < 1 << level; index++)
            {
                var differs = index == DifferingLeaf >> (Depth - level);
                if (level > 0)
                {
                    _canvas.AddLine(differs ? "alarm" : "ink", Locate(level, index), Locate(level - 1, index / 2));
                }

                _canvas.AddDisc(differs ? "alarm-fill" : "blank", Locate(level, index), 7);
            }
        }

        static Point Locate(int level, int index) =>
            new(Spread(MiddleX, index, 1 << level, 256 >> level), 23 + (level * 30));
    }

    private void PaintGossip()
    {
        var count = _preferenceList.Length;
        for (var index = 0; index < count; index++)
        {
            _canvas.AddArrow("ink", Locate(index), Locate(index + 3));
        }

        for (var index = 0; index < count; index++)
        {
            AddNode(index, Locate(index));
        }

        Point Locate(int index) => new(
            MiddleX + (112 * Math.Sin(index * Math.Tau / count)),
            MiddleY + 2 - (45 * Math.Cos(index * Math.Tau / count)));
    }

    private void PaintLatency()
    {
        const int Bars = 18;
        const int TailBars = 4;
        for (var index = 0; index < Bars; index++)
        {
            // The bars follow a log-normal curve.
            var height = 4 + (88 * Math.Exp(-1.5 * Math.Pow(Math.Log((index + 1) / 3.5), 2)));
            var fill = index < Bars - TailBars ? "ink-fill" : "alarm-fill";
            _canvas.AddBox(fill, 35 + (index * 14), 114 - height, 11, height);
        }

        _canvas.AddLine("ink absent", new Point(229.5, 58), new Point(229.5, 114));
        _canvas.Labels.Add(("", new Point(229.5, 46), "p99.9"));
    }

    private void PaintPartition()
    {
        _canvas.AddLine("alarm",
            [.. Enumerable.Range(0, 7).Select(at => new Point(at % 2 == 0 ? 153 : 167, 17 + (at * 17)))]);
        for (var side = 0; side < 2; side++)
        {
            var x = Spread(MiddleX, side, 2, 150);
            _canvas.AddLine("ink", new Point(x - 26, 52), new Point(x + 26, 52));
            AddNode(side, new Point(x - 26, 52));
            AddNode(side + 2, new Point(x + 26, 52));
            _canvas.AddValue(GetValue(side), new Point(x, 94));
        }
    }

    /// <summary>Returns the coordinate of one of several evenly spaced items that are centered on the middle.</summary>
    private static double Spread(double middle, int index, int count, double gap) =>
        middle + ((index - ((count - 1) / 2.0)) * gap);

    private void AddNode(int index, Point center, bool isDown = false) =>
        _canvas.AddNode(GetNode(index), GetStyle(GetNode(index)), center, isDown);

    private NodeId GetNode(int index) => _preferenceList[index % _preferenceList.Length];

    private NodeStyle GetStyle(NodeId node) => NodeStyle.ForNode(_cluster, node);

    private string GetValue(int index) =>
        index < _values.Length ? _values[index] : TextTemplate.Format("v{0}", index + 1);
}

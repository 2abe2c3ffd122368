// Checks on where keys live and how evenly.
using DynamoKv.Engine.Projections;

namespace DynamoKv.Engine.Lessons.Checks;

public abstract partial record LessonCheck
{
    /// <summary>
    /// Exactly these keys have come to a node, and they are those that the ring gives it (Dynamo 4.9).
    /// </summary>
    public sealed record CameTo(NodeId Node, ImmutableArray<Key> Keys) : LessonCheck
    {
        /// <inheritdoc/>
        public override string Words => $"{Node} holds exactly the keys that the ring assigns to it: {string.Join(", ", Keys)}";

        /// <inheritdoc/>
        public override CheckResult Look(LessonMoment moment)
        {
            if (!moment.Snapshot.Nodes.TryGetValue(Node, out var view))
            {
                return CheckResult.Not;
            }

            var given = moment.Snapshot.Nodes.Values.SelectMany(LiveKeys).Distinct().Where(key => moment.PrimariesOf(key).Contains(Node)).ToHashSet();
            return CheckResult.Now(given.SetEquals(Keys) && given.SetEquals(LiveKeys(view)), moment);
        }

        /// <inheritdoc/>
        public bool Equals(CameTo? other) => other is not null && Node == other.Node && Keys.SequenceEqual(other.Keys);

        /// <inheritdoc/>
        public override int GetHashCode() => Node.GetHashCode();

        private static IEnumerable<Key> LiveKeys(NodeView view) =>
            view.Rows.Where(row => row.Value.HasLiveValue).Select(row => row.Key);
    }

    /// <summary>How evenly keys lie on the nodes (Dynamo 6.2): the load of a node is how many its disk holds.</summary>
    /// <param name="Within">A node is out of balance when its load is further from the mean, as a share of the
    /// mean.</param>
    public sealed record Balance(double Within) : LessonCheck
    {
        /// <summary>The share that the paper takes.</summary>
        public const double PaperShare = 0.15;

        /// <summary>The least number of nodes out of balance.</summary>
        public int MinOutside { get; init; }

        /// <summary>The greatest number of nodes out of balance; null: any.</summary>
        public int? MaxOutside { get; init; }

        /// <summary>The least efficiency: the mean load by the highest one.</summary>
        public double MinEfficiency { get; init; }

        /// <summary>The greatest efficiency.</summary>
        public double MaxEfficiency { get; init; } = 1;

        /// <summary>One node more; null: only the cluster as a whole.</summary>
        public NodeId? Node { get; init; }

        /// <summary>How many times the mean that node bears at least.</summary>
        public double MinTimes { get; init; }

        /// <inheritdoc/>
        public override string Words
        {
            get
            {
                var invariant = CultureInfo.InvariantCulture;
                var outside = MaxOutside is { } most ? $"{MinOutside} to {most}" : $"{MinOutside} or more";
                string?[] conditions =
                [
                    MinOutside == 0 && MaxOutside is null ? null
                        : string.Create(invariant, $"{outside} nodes deviate from the mean load by more than {Within * 100:0}%"),
                    MinEfficiency == 0 && MaxEfficiency == 1 ? null
                        : string.Create(invariant, $"the ratio of the mean load to the highest load is between {MinEfficiency:0.##} and {MaxEfficiency:0.##}"),
                    Node is null ? null : string.Create(invariant, $"{Node} has at least {MinTimes:0.##} times the mean load"),
                ];
                return string.Join(" and ", conditions.OfType<string>().DefaultIfEmpty("the cluster holds at least one key"));
            }
        }

        /// <inheritdoc/>
        public override CheckResult Look(LessonMoment moment)
        {
            var loads = moment.Placement.Current.Members.ToDictionary(member => member.Id, member => (double)(moment.Snapshot.Nodes.GetValueOrDefault(member.Id)?.KeyCount ?? 0));
            var mean = loads.Values.DefaultIfEmpty(0).Average();
            if (mean == 0)
            {
                return CheckResult.Not;
            }

            var outside = loads.Values.Count(load => Math.Abs(load - mean) > Within * mean);
            var efficiency = mean / loads.Values.Max();
            var bears = Node is not { } node || (loads.TryGetValue(node, out var load) && load >= MinTimes * mean);
            return CheckResult.Now(bears && outside >= MinOutside && outside <= (MaxOutside ?? int.MaxValue) && efficiency >= MinEfficiency && efficiency <= MaxEfficiency, moment);
        }
    }
}

namespace DynamoKv.Engine.Lessons.Checks;

/// <summary>Checks how evenly keys are spread across nodes (Dynamo paper, section 6.2).</summary>
/// <param name="Within">
/// The deviation from the mean key count, as a fraction, above which a node is out of balance.
/// </param>
internal sealed record LoadBalanceCheck(double Within) : LessonCheck
{
    /// <summary>The imbalance threshold used in the Dynamo paper.</summary>
    public const double PaperShare = 0.15;

    public int MinOutside { get; init; }

    /// <summary>The maximum number of nodes that are out of balance, or null for no limit.</summary>
    public int? MaxOutside { get; init; }

    /// <summary>The minimum ratio of the mean load to the highest load.</summary>
    public double MinEfficiency { get; init; }

    public double MaxEfficiency { get; init; } = 1;

    /// <summary>The node whose load must reach <see cref="MinTimes"/> times the mean, if any.</summary>
    public NodeId? Node { get; init; }

    /// <summary>The minimum load of <see cref="Node"/>, as a multiple of the mean load.</summary>
    public double MinTimes { get; init; }

    /// <inheritdoc/>
    public override string Words
    {
        get
        {
            var invariant = CultureInfo.InvariantCulture;
            var outside = MaxOutside is { } max ? $"{MinOutside} to {max}" : $"{MinOutside} or more";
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
        var loads = GetLoads(moment);
        var mean = loads.Values.DefaultIfEmpty(0).Average();
        if (mean == 0)
        {
            return CheckResult.Not;
        }

        var outside = loads.Values.Count(load => Math.Abs(load - mean) > Within * mean);
        var efficiency = mean / loads.Values.Max();
        var hasRequiredLoad = Node is not { } node || (loads.TryGetValue(node, out var load) && load >= MinTimes * mean);
        return CheckResult.Now(hasRequiredLoad && outside >= MinOutside && outside <= (MaxOutside ?? int.MaxValue) && efficiency >= MinEfficiency && efficiency <= MaxEfficiency, moment);
    }

    internal override string Observe(LessonMoment moment) => "The nodes hold these numbers of keys: "
        + RequestDescriber.List([.. GetLoads(moment).Select(load => string.Create(CultureInfo.InvariantCulture, $"{load.Key} {load.Value:N0}"))]) + ".";

    private static Dictionary<NodeId, double> GetLoads(LessonMoment moment) => moment.Placement.Current.Members
        .ToDictionary(member => member.Id, member => (double)(moment.Snapshot.Nodes.GetValueOrDefault(member.Id)?.KeyCount ?? 0));
}

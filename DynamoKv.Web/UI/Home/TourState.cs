namespace DynamoKv.Web.UI.Home;

/// <summary>The progress of the tour. A step stays open after it has happened, to show its outcome.</summary>
internal sealed record TourState
{
    public TourStep Step { get; private init; }

    /// <summary>The steps that have happened. Acting on the ring can skip a step.</summary>
    public ImmutableHashSet<TourStep> Completed { get; private init; } = [];

    /// <summary>The response to the open step's request, or null if this page has not seen one.</summary>
    public ClientResponse? Response { get; init; }

    /// <summary>The value that the open step wrote, and the values that the write replaced.</summary>
    public (string Value, string[] Replaced)? Write { get; init; }

    /// <summary>The replicas that are down or, in the restart step, those that came back.</summary>
    public ImmutableArray<NodeId> Crashed { get; private init; } = [];

    /// <summary>The nodes that kept a copy for a crashed replica while it was down.</summary>
    public ImmutableArray<NodeId> Keepers { get; private init; } = [];

    public bool IsStepComplete => Completed.Contains(Step);

    public bool HasStarted => !Completed.IsEmpty;

    /// <summary>True in the steps between the crash of a replica and its restart.</summary>
    public bool IsDuringCrash => Step is TourStep.Crash or TourStep.Read or TourStep.Replace;

    /// <summary>The step that the button performs, or null at the end.</summary>
    public TourStep? Next => !IsStepComplete ? Step : Step == TourStep.ReadSiblings ? null : Step + 1;

    /// <summary>Infers the progress from what the replicas store, so that a reloaded page can continue.</summary>
    public static TourState Restore(TourCluster cluster) => cluster.Holders.Length == 0 ? new TourState()
        : Enum.GetValues<TourStep>().Where(step => step <= InferLastStep(cluster))
            .Aggregate(new TourState(), (state, step) => state.Complete(step)).Observe(cluster);

    public TourState Open(TourStep step) => this with
    {
        Step = step,
        Response = null,
        Write = null,
        Completed = [.. Completed.Where(earlier => earlier < step)],
    };

    public TourState Complete(TourStep step, ClientResponse? response = null)
    {
        var opened = Open(step);
        return opened with { Completed = opened.Completed.Add(step), Response = response };
    }

    /// <summary>Follows crashes, restarts and partitions, whether or not the tour caused them.</summary>
    public TourState Observe(TourCluster cluster) =>
        !HasStarted ? this : Step < TourStep.Split ? ObserveCrashes(cluster) : ObservePartition(cluster);

    private static TourStep InferLastStep(TourCluster cluster)
    {
        var values = cluster.GetValues(cluster.Replicas);
        var (hasNear, hasFar) = (values.Contains(TourValues.Near), values.Contains(TourValues.Far));
        var wasReplaced = values.Contains(TourValues.Second);
        return cluster switch
        {
            _ when hasFar => TourStep.WriteFar,
            _ when hasNear => TourStep.WriteNear,
            { DownReplicas.Length: > 0 } => wasReplaced ? TourStep.Replace : TourStep.Crash,
            _ => wasReplaced ? TourStep.Restart : TourStep.Write,
        };
    }

    private TourState ObserveCrashes(TourCluster cluster)
    {
        if (cluster.DownReplicas is [_, ..] down)
        {
            var keepers = cluster.Copies.Where(copy => down.Contains(copy.Target)).Select(copy => copy.Keeper);
            var state = IsDuringCrash ? this : Complete(TourStep.Crash);
            return state with { Crashed = [.. down], Keepers = [.. keepers.Distinct()] };
        }

        return IsDuringCrash ? Complete(TourStep.Restart)
            : Step == TourStep.Restart && cluster.SeparatedReplica is not null ? Complete(TourStep.Split)
            : this;
    }

    private TourState ObservePartition(TourCluster cluster)
    {
        var isSplit = cluster.SeparatedReplica is not null;
        return Step switch
        {
            TourStep.Split when isSplit && !IsStepComplete => Complete(TourStep.Split),
            TourStep.Split or TourStep.WriteNear when !isSplit => Open(TourStep.Split),
            TourStep.WriteFar when !isSplit => Complete(TourStep.Heal),
            _ => this,
        };
    }
}

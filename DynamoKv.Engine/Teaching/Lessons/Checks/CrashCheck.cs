namespace DynamoKv.Engine.Lessons.Checks;

/// <summary>Checks that a node crashed during the step with the given kind of data loss.</summary>
internal sealed record CrashCheck(NodeId? Node, CrashLoss Loss) : LessonCheck
{
    /// <inheritdoc/>
    public override string Words => Describe(Node, Loss);

    /// <inheritdoc/>
    public override CheckResult Look(LessonMoment moment) =>
        moment.Entries.FirstOrDefault(entry => entry.What is WorldEvent.NodeCrashed crash && crash.Loss == Loss && (Node is null || crash.Node == Node)) is { } found
            ? CheckResult.At(found.Number)
            : CheckResult.Not;

    internal override string Observe(LessonMoment moment) => RequestDescriber.JoinLast(
        [.. moment.Entries.Select(entry => entry.What).OfType<WorldEvent.NodeCrashed>().Select(crash => $"{Describe(crash.Node, crash.Loss)}.")],
        "No node crashed.");

    private static string Describe(NodeId? node, CrashLoss loss) => (node?.Value ?? "a node") + loss switch
    {
        CrashLoss.Memory => " crashed and lost its memory",
        CrashLoss.Unsynced => " lost power and the data that was not yet on disk",
        _ => " lost its disk",
    };
}

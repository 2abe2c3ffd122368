using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation;

namespace DynamoKv.Engine.Hunting.Remedies;

/// <summary>Names the options and commands that make a remedy's change on real nodes.</summary>
internal static class RemedyDeployment
{
    /// <summary>Returns null for any protocol but that of real nodes, which may not have the failure.</summary>
    public static string? Describe(ClusterPart before, ClusterPart after) =>
        before.Features.ApplyTo(before.Profile) == ProtocolProfile.Production
            ? DescribeSteps(before.Node, after.Node)
            : null;

    /// <summary>Returns null if the change needs no option, or if real nodes have none for a part of it.</summary>
    private static string? DescribeSteps(NodeOptions before, NodeOptions after)
    {
        string?[] steps =
        [
            after.Handoff?.IsSloppy == before.Handoff?.IsSloppy ? null
                : after.Handoff is { IsSloppy: true } ? "omit --strict-quorum" : "--strict-quorum",
            after.ReadRepair == before.ReadRepair ? null : $"--read-repair {after.ReadRepair.ToString().ToLowerInvariant()}",
            after.AntiEntropy is { Every: var interval } && interval != before.AntiEntropy?.Every
                ? $"--anti-entropy-interval {ScenarioValueFormatter.FormatDuration(interval)}"
                : null,
            after.Quorum == before.Quorum ? null : $"admin quorum {after.Quorum.N} {after.Quorum.R} {after.Quorum.W}",
        ];
        var isDeployable = after.Reaping == before.Reaping
            && (after.Handoff ?? new()).DeliverEvery == (before.Handoff ?? new()).DeliverEvery;
        return isDeployable && string.Join(", ", steps.OfType<string>()) is { Length: > 0 } text ? text : null;
    }
}

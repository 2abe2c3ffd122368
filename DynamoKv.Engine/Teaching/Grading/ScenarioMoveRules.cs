using DynamoKv.Engine.Challenges;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation;

namespace DynamoKv.Engine.Grading;

/// <summary>Finds the moves in a submitted scenario that the teacher has not allowed.</summary>
internal static class ScenarioMoveRules
{
    private const int MaxQuotedLength = 300;

    /// <summary>Describes the first move that is not allowed. Returns null if there is none.</summary>
    /// <param name="start">The teacher's scenario, which defines the quorums that requests must use.</param>
    public static string? FindViolation(ScenarioMoves moves, ScenarioFile start, ImmutableArray<RestrictedMove> allowed)
    {
        // A script step with options of its own discards all of 'workload.request', which can also change a quorum.
        var usual = start.Workload?.Request ?? RequestOptions.None;
        return FindFirst("faults", moves.Faults, ScenarioMoves.Identify, fault => RestrictedMoves.Of(fault.What))
            ?? FindFirst("workload.script", moves.Script, ScenarioMoves.Identify, step =>
                ClassifyRequest(step.Options ?? usual, usual))
            ?? FindFirst("by_hand", moves.ByHand, ScenarioMoves.Identify, line => line.Action is RequestAction request
                ? ClassifyRequest(request.Request.Options, usual, RequestOptions.None)
                : RestrictedMoves.Of(line.Action));

        ImmutableArray<RestrictedMove> ClassifyRequest(RequestOptions options, params RequestOptions[] permitted) =>
            permitted.Any(other => Normalize(other, start) == Normalize(options, start))
                ? []
                : [RestrictedMove.Quorums];

        string? FindFirst<T>(
            string section, ImmutableArray<T> list, Func<T, string> format,
            Func<T, ImmutableArray<RestrictedMove>> classify) => (
            from move in list
            let needed = classify(move)
            let problem = RestrictedMoves.FindProblem(needed, allowed)
            where problem is not null
            select $"{problem} The move {GradeText.Shorten(format(move), MaxQuotedLength)} in '{section}' "
                + $"requires --allow {GetKeyword(needed[0])}.").FirstOrDefault();
    }

    /// <summary>Returns the name that the --allow option shares with the 'allow' field of an assignment.</summary>
    public static string GetKeyword(RestrictedMove move) => RestrictedMoves.Codec.Format([move]).Trim('[', ']');

    /// <summary>
    /// Clears the options that students may choose, and the overrides that only repeat the cluster's settings. Every
    /// other option must match the teacher's, including any that is added in the future.
    /// </summary>
    private static RequestOptions Normalize(RequestOptions options, ScenarioFile start)
    {
        var (node, quorum) = (start.Cluster.Node, start.Cluster.Node.Quorum);
        options = RestrictedMoves.KeepQuorumOptions(options);
        return start.ManualActions.Any(line => line.Action is CommandAction { Command: NodeCommand.StageQuorum })
            ? options
            : options with
            {
                Replicas = NullIfSame(options.Replicas, quorum.N),
                Read = NullIfSame(options.Read, quorum.R),
                Write = NullIfSame(options.Write, quorum.W),
                PrimariesRead = NullIfSame(options.PrimariesRead, quorum.PrimariesRead),
                PrimariesWrite = NullIfSame(options.PrimariesWrite, quorum.PrimariesWrite),
                IsSloppy = NullIfSame(options.IsSloppy, node.Handoff?.IsSloppy ?? false),
            };
    }

    private static T? NullIfSame<T>(T? value, T setting)
        where T : struct => value.Equals(setting) ? null : value;
}

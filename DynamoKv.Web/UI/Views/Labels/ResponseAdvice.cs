using DynamoKv.Engine.Lessons.Steps;

namespace DynamoKv.Web.UI.Views.Labels;

/// <summary>Says what to do after a response, within the rules of a lesson or a challenge.</summary>
internal static class ResponseAdvice
{
    /// <summary>Returns the remedies that the allowed actions offer for the cluster's current faults.</summary>
    public static Remedies FindRemedies(IReadOnlyCollection<ActKind> allowed, ClusterSnapshot snapshot)
    {
        bool CanRevive(NodeView node) => node.Condition == NodeCondition.Down ? allowed.Contains(ActKind.Restart)
            : node.Condition == NodeCondition.Paused && allowed.Contains(ActKind.Pause);
        var isCut = snapshot.Faults.Values.Any(fault => !fault.Barriers.IsEmpty);
        return (allowed.Contains(ActKind.Get) ? Remedies.Read : Remedies.None)
            | (allowed.Contains(ActKind.Put) ? Remedies.Write : Remedies.None)
            | (snapshot.Nodes.Values.Any(CanRevive) ? Remedies.RestartNodes : Remedies.None)
            | (isCut && allowed.Contains(ActKind.Partition) ? Remedies.HealNetwork : Remedies.None);
    }

    /// <summary>Returns one sentence, or null if the response needs no advice or none can be followed.</summary>
    public static string? Format(ClientResponse response, Remedies remedies) => response switch
    {
        ClientResponse.Read { Versions: { HasLiveValue: true, Siblings.Length: > 1 } } =>
            remedies.HasFlag(Remedies.Write) ? RequestText.AdviceMerge : null,
        ClientResponse.QuorumMissed { MayBeSeen: true, Kind: not OperationKind.Get }
            or ClientResponse.TimedOut { Kind: not OperationKind.Get } =>
            remedies.HasFlag(Remedies.Read) ? RequestText.AdviceReadFirst : null,
        ClientResponse.QuorumMissed missed => FormatForQuorum(missed, remedies),
        _ when !remedies.HasFlag(Remedies.Read) => null,
        ClientResponse.AlreadyExists => RequestText.AdviceExists,
        ClientResponse.Changed => RequestText.AdviceChanged,
        ClientResponse.TooManySiblings => RequestText.AdviceTooManySiblings,
        _ => null,
    };

    private static string? FormatForQuorum(ClientResponse.QuorumMissed missed, Remedies remedies)
    {
        var reachesNone = missed.HasNoReachableReplica();
        var hasOnlyFallbacks = !missed.IsUnasked() && missed.Replicas.LacksOwn;
        (Remedies Needed, bool Helps, string Text)[] candidates =
        [
            (Remedies.ChooseQuorum, !reachesNone && !hasOnlyFallbacks,
                missed.Kind == OperationKind.Get ? RequestText.AdviceSmallerR : RequestText.AdviceSmallerW),
            (Remedies.ChooseNode, reachesNone || remedies.HasFlag(Remedies.HealNetwork), RequestText.AdviceOtherNode),
            (Remedies.HealNetwork, true, RequestText.AdviceHeal),
            (Remedies.RestartNodes, true, RequestText.AdviceRestart),
        ];
        var text = string.Join(
            RequestText.AdviceSeparator,
            candidates.Where(one => one.Helps && remedies.HasFlag(one.Needed)).Select(one => one.Text));
        return text.Length == 0 ? null : $"{char.ToUpperInvariant(text[0])}{text[1..]}.";
    }
}

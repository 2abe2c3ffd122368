using static DynamoKv.Engine.Simulation.ScenarioValueFormatter;

namespace DynamoKv.Engine.Simulation;

/// <summary>Formats node commands in scenario file syntax.</summary>
internal static class NodeCommandFormatter
{
    public static string Format(NodeCommand command) => command switch
    {
        NodeCommand.StageJoin join =>
            $"stage_join: {{ node: {FormatString(join.Node.Value)}, tokens: {join.Tokens}{(join.Rack is null ? "" : $", rack: {FormatString(join.Rack)}")}"
            + $"{(join.Address.Length == 0 ? "" : $", address: {FormatString(join.Address)}")} }}",
        NodeCommand.StageLeave leave => $"stage_leave: {FormatString(leave.Node.Value)}",
        NodeCommand.ForgetMember { By: null } lost => $"forget: {{ node: {FormatString(lost.Node.Value)} }}",
        NodeCommand.ForgetMember { By: { } by } lost =>
            $"forget: {{ node: {FormatString(lost.Node.Value)}, by: {FormatString(by.Node.Value)}, tokens: {by.Tokens}"
            + $"{(by.Rack is null ? "" : $", rack: {FormatString(by.Rack)}")}{(by.Address.Length == 0 ? "" : $", address: {FormatString(by.Address)}")} }}",
        NodeCommand.StageQuorum { Quorum: var quorum } =>
            $"stage_quorum: {{ n: {quorum.N}, r: {quorum.R}, w: {quorum.W}, pr: {quorum.PrimariesRead}, pw: {quorum.PrimariesWrite} }}",
        NodeCommand.ShowPlan => "plan: show",
        NodeCommand.CommitPlan { Consent: { } consent } => $"plan: commit, give_up: {FormatNodeList(consent.Members)}",
        NodeCommand.CommitPlan => "plan: commit",
        NodeCommand.ClearPlan => "plan: clear",
        NodeCommand.DeliverHints deliver => deliver.Target is { } target ? $"deliver_hints: {FormatString(target.Value)}" : "deliver_hints: all",
        NodeCommand.ReapNow => "reap: now",
        NodeCommand.PauseTransfers => "pause_transfers: all",
        NodeCommand.ResumeTransfers => "resume_transfers: all",
        NodeCommand.OfAntiEntropy antiEntropy => AntiEntropyCommandFormatter.Format(antiEntropy),
    };
}

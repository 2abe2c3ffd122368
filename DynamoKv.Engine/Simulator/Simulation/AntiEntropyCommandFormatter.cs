namespace DynamoKv.Engine.Simulation;

/// <summary>Formats anti-entropy commands in scenario file syntax.</summary>
internal static class AntiEntropyCommandFormatter
{
    public static string Format(NodeCommand.OfAntiEntropy command) => command switch
    {
        NodeCommand.ExchangeWith exchange => $"exchange_with: {ScenarioValueFormatter.FormatString(exchange.Target.Value)}, "
            + $"mode: {exchange.Mode.ToString().ToLowerInvariant()}, dry_run: {(exchange.IsDryRun ? "true" : "false")}",
        NodeCommand.Compare compare => $"compare_with: {ScenarioValueFormatter.FormatString(compare.Target.Value)}",
        NodeCommand.PauseAntiEntropy => "anti_entropy: paused",
        NodeCommand.ResumeAntiEntropy => "anti_entropy: resumed",
    };
}

namespace DynamoKv.Engine.Simulation.Runtime.Workloads;

/// <summary>Classifies a response as succeeded, failed or unknown from the client's point of view.</summary>
internal static class ClientOutcomeClassifier
{
    public static ClientOutcome Classify(ClientResponse response) => response switch
    {
        ClientResponse.Read or ClientResponse.Stored or ClientResponse.NothingToDelete => ClientOutcome.Done,
        ClientResponse.QuorumMissed { MayBeSeen: true } => ClientOutcome.Unknown,
        ClientResponse.TimedOut { Kind: not OperationKind.Get } => ClientOutcome.Unknown,
        _ => ClientOutcome.NotDone,
    };

    /// <summary>Classifies an attempt for which the client stopped waiting.</summary>
    public static ClientOutcome ClassifyLoss(OperationKind kind, ClientLoss reason) =>
        reason == ClientLoss.NotTaken || kind == OperationKind.Get ? ClientOutcome.NotDone : ClientOutcome.Unknown;
}

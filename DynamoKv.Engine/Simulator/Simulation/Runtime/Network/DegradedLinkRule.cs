namespace DynamoKv.Engine.Simulation.Runtime.Network;

/// <summary>Adds delay, loss and duplication to links. An endpoint of -1 matches every node.</summary>
internal sealed class DegradedLinkRule(int from, int to, Latency delay, double loss, double duplicate) : INetworkRule
{
    /// <inheritdoc/>
    public bool IsCut(int sender, int receiver) => false;

    /// <inheritdoc/>
    public DeliveryDecision Evaluate(int sender, int receiver, DeterministicRandom random)
    {
        if ((from >= 0 && from != sender) || (to >= 0 && to != receiver))
        {
            return new DeliveryDecision(DeliveryAction.Pass);
        }

        var isLost = random.NextBool(loss);
        var isDuplicated = random.NextBool(duplicate);
        var extraDelay = delay.Draw(random);
        return new DeliveryDecision(isLost ? DeliveryAction.Drop : isDuplicated ? DeliveryAction.Duplicate : DeliveryAction.Delay, extraDelay);
    }
}

namespace DynamoKv.Engine.Simulation.Runtime.Network;

/// <summary>A network rule that drops all messages on a set of directed links.</summary>
internal sealed class BlockedLinksRule(Func<int, int, bool> isCut) : INetworkRule
{
    /// <summary>Blocks traffic between groups in both directions. A node in group -1 can reach every node.</summary>
    public static BlockedLinksRule CreatePartition(int[] groupOfNode) => new((sender, receiver) =>
        GetGroup(groupOfNode, sender) is >= 0 and var group && GetGroup(groupOfNode, receiver) is >= 0 and var other && group != other);

    public static BlockedLinksRule CreateOneWayCut(int cutSender, bool[] isReceiver) => new((sender, receiver) =>
        sender == cutSender && receiver < isReceiver.Length && isReceiver[receiver]);

    public static BlockedLinksRule FromMatrix(bool[,] isCut) => new((sender, receiver) =>
        sender < isCut.GetLength(0) && receiver < isCut.GetLength(1) && isCut[sender, receiver]);

    /// <inheritdoc/>
    public bool IsCut(int sender, int receiver) => isCut(sender, receiver);

    /// <inheritdoc/>
    public DeliveryDecision Evaluate(int sender, int receiver, DeterministicRandom random) =>
        new(isCut(sender, receiver) ? DeliveryAction.Drop : DeliveryAction.Pass);

    // A node that was added after the partition started belongs to no group.
    private static int GetGroup(int[] groups, int node) => node < groups.Length ? groups[node] : -1;
}

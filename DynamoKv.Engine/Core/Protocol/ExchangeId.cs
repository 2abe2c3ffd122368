// The identifier and preconditions of an anti-entropy exchange.
namespace DynamoKv.Engine.Protocol;

/// <summary>Uniquely identifies an anti-entropy exchange, even across restarts.</summary>
/// <param name="Source">The initiating node.</param>
/// <param name="Incarnation">The initiator's incarnation.</param>
/// <param name="Number">The sequence number within that incarnation, starting at 1.</param>
public readonly record struct ExchangeId(NodeId Source, long Incarnation, long Number)
{
    /// <summary>Formats the exchange ID as "source/incarnation~number", such as "A/1~3".</summary>
    public override string ToString() => string.Create(CultureInfo.InvariantCulture, $"{Source}/{Incarnation}~{Number}");
}

/// <summary>The preconditions that are sent with every anti-entropy request.</summary>
/// <param name="RingEpoch">The membership epoch that determines the shared ranges.</param>
/// <param name="Shape">The shape of the shared trees. See <see cref="AntiEntropy.MerkleView.Shape"/>.</param>
/// <param name="IsByHand">True for a manual exchange, which even a paused peer accepts.</param>
public readonly record struct ExchangeTerms(long RingEpoch, ulong Shape, bool IsByHand);

using System.Numerics;

namespace DynamoKv.Web.UI.Views.Merkle;

/// <summary>The tree nodes that a running anti-entropy exchange has compared, according to its messages.</summary>
/// <param name="Ranges">The number of ranges that the two replicas share.</param>
internal sealed record ExchangeProgress(ExchangeId Id, ReplicaPair Pair, int Ranges)
{
    /// <summary>The tree nodes whose hashes have reached the peer.</summary>
    private ImmutableHashSet<MerkleAddress> Requested { get; init; } = [];

    /// <summary>The tree nodes whose children's hashes have reached the initiator.</summary>
    private ImmutableHashSet<MerkleAddress> Expanded { get; init; } = [];

    private WorldEvent.MessageSent? InFlight { get; init; }

    /// <summary>Applies events to the running exchanges, of which each node initiates at most one.</summary>
    public static ImmutableList<ExchangeProgress> Apply(
        ImmutableList<ExchangeProgress> running, IReadOnlyList<LogEntry> entries) => entries.Aggregate(running, Apply);

    public bool IsBetween(ReplicaPair pair) => Pair == pair || Pair == pair.Swapped;

    /// <param name="place">The heap index of a node in the range's tree.</param>
    public bool HasCompared(int range, int place)
    {
        // The roots of the ranges are the leaves of one summary tree.
        var parent = place > 1
            ? new MerkleAddress(range, place / 2)
            : new MerkleAddress(-1, ((int)BitOperations.RoundUpToPowerOf2((uint)Ranges) + range) / 2);
        return Requested.Contains(new MerkleAddress(range, place)) || Expanded.Contains(parent);
    }

    private static ImmutableList<ExchangeProgress> Apply(ImmutableList<ExchangeProgress> running, LogEntry entry) =>
        entry.What switch
        {
            TraceEvent.ExchangeStarted started => running.Add(new ExchangeProgress(
                started.Exchange, new ReplicaPair(started.Exchange.Source, started.Peer), started.Ranges)),
            _ when running.IsEmpty => running,
            TraceEvent.ExchangeEnded ended => running.RemoveAll(one => one.Id == ended.Exchange),
            TraceEvent.ExchangeAbandoned abandoned => running.RemoveAll(one => one.Id == abandoned.Exchange),
            WorldEvent.NodeCrashed crashed => running.RemoveAll(one => one.Pair.Left == crashed.Node),
            WorldEvent.MessageSent { Message: Message.OfAntiEntropy message } sent =>
                running.ConvertAll(one => one.Id == message.Exchange ? one with { InFlight = sent } : one),
            WorldEvent.MessageDelivered delivered =>
                running.ConvertAll(one => one.InFlight?.Number == delivered.Number ? one.Deliver() : one),
            _ => running,
        };

    private ExchangeProgress Deliver() => InFlight!.Message switch
    {
        Message.CompareHashes request =>
            this with { Requested = Requested.Union(request.Nodes.Select(node => node.Address)) },
        Message.HashesCompared response =>
            this with { Expanded = Expanded.Union(response.Differing.Select(node => node.Address)) },
        _ => this,
    };
}

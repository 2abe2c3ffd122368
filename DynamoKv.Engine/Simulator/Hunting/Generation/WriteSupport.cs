namespace DynamoKv.Engine.Hunting.Generation;

/// <summary>A period in which an acknowledged write depended on a fixed set of nodes.</summary>
/// <param name="WrittenAt">The time at which the first copy was stored.</param>
/// <param name="Holders">The nodes that had the write or a successor, as a row or a hint, first copy first.</param>
/// <param name="Exposure">Grows as the copies get fewer and the period gets longer.</param>
internal sealed record WriteSupport(
    Key Key, TimeSpan WrittenAt, TimeSpan From, TimeSpan To, ImmutableArray<NodeId> Holders, double Exposure);

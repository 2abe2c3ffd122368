namespace DynamoKv.Engine.Node.Background;

/// <summary>The total time that a node has spent for clients and on recovery, as its host measures it.</summary>
/// <param name="Clients">The time for clients' requests, as their coordinator or as a replica.</param>
/// <param name="Recovery">The time for anti-entropy, transfers and hints, as the sender or the receiver.</param>
internal readonly record struct WorkTimes(TimeSpan Clients, TimeSpan Recovery)
{
    /// <summary>Adds the time that the node took for the content of a <see cref="NodeInput"/>.</summary>
    public WorkTimes Add(object? input, TimeSpan time) => input switch
    {
        Message.OfOperation or RequestBatch or ClientRequest or BatchedReadResponse =>
            this with { Clients = Clients + time },
        Message.OfAntiEntropy or Message.OfTransfer or Message.OfHandoff
            or NodeTimer.OfAntiEntropy or NodeTimer.OfTransfer or NodeTimer.OfHandoff =>
            this with { Recovery = Recovery + time },
        _ => this,
    };
}

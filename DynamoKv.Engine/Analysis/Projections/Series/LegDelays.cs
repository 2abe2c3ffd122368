namespace DynamoKv.Engine.Projections.Series;

/// <summary>
/// Recent one-way message delays, in milliseconds, for the four legs of the WARS model of probabilistically bounded
/// staleness (Bailis et al., VLDB 2012).
/// </summary>
internal sealed class LegDelays
{
    /// <summary>The maximum number of samples kept for each message type.</summary>
    public const int Most = 2_000;

    private readonly Queue<double>[] _samplesByLeg = [new(), new(), new(), new()];

    /// <summary>The delays of write requests to replicas (leg W).</summary>
    public IReadOnlyCollection<double> Writes => _samplesByLeg[0];

    /// <summary>The delays of write acknowledgements (leg A).</summary>
    public IReadOnlyCollection<double> Acknowledgements => _samplesByLeg[1];

    /// <summary>The delays of read requests to replicas (leg R).</summary>
    public IReadOnlyCollection<double> Reads => _samplesByLeg[2];

    /// <summary>The delays of read responses (leg S).</summary>
    public IReadOnlyCollection<double> Replies => _samplesByLeg[3];

    /// <summary>True if each of the four message types has at least one sample.</summary>
    public bool AreKnown => _samplesByLeg.All(leg => leg.Count > 0);

    internal void Add(WorldEvent.MessageSent sent, Instant now)
    {
        var leg = sent.Message switch
        {
            Message.ReplicaPut or Message.BulkPut => 0,
            Message.ReplicaPutAcknowledged or Message.BulkPutAnswered => 1,
            Message.ReplicaGet => 2,
            Message.ReplicaGetAnswered or Message.ReplicaGetMatched => 3,
            _ => -1,
        };
        if (leg < 0 || sent.ArrivesAt is not { } arrives)
        {
            return;
        }

        _samplesByLeg[leg].Enqueue((arrives - now).TotalMilliseconds);
        if (_samplesByLeg[leg].Count > Most)
        {
            _samplesByLeg[leg].Dequeue();
        }
    }
}

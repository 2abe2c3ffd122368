namespace DynamoKv.Engine.Experiments.Timelines.ByNode;

/// <summary>Adds up the <see cref="ReplicaRequest"/> values of one node in one window.</summary>
internal struct ReplicaRequestSum
{
    private long _count, _failed, _timed, _time;

    public readonly double? FailedShare => _count > 0 ? (double)_failed / _count : null;

    public readonly double? MeanMilliseconds => _timed > 0 ? _time / 1e3 / _timed : null;

    public void Add(in ReplicaRequest request)
    {
        _count += request.Count;
        _failed += request.Failed;
        if (request.ResponseTime is { } time)
        {
            _timed += request.Count;
            _time += time * request.Count;
        }
    }
}

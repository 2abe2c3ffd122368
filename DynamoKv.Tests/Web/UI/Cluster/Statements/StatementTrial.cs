using DynamoKv.Engine.DataApi;
using DynamoKv.Tests.Sessions;

namespace DynamoKv.Tests.UI.Cluster.Statements;

/// <summary>A copy of a run in which one statement is tried.</summary>
internal sealed class StatementTrial(SimulationRun run) : IDisposable
{
    private static readonly TimeSpan RequestTime = TimeSpan.FromSeconds(1.5);

    private static readonly (uint Position, string Text)[] KeysByPosition =
    [
        .. Enumerable.Range(0, 100_000).Select(number => $"key-{number}")
            .Select(text => (RingPosition.OfKey(Key.Of(text)).Value, text)).Order(),
    ];

    private static readonly uint[] Positions = Array.ConvertAll(KeysByPosition, key => key.Position);

    public SimulationRun Run => run;

    /// <summary>The error of the first request that failed, if any.</summary>
    public string? FirstError { get; private set; }

    /// <summary>The running nodes that are members according to the newest ring that one of them knows.</summary>
    public NodeId[] Members
    {
        get
        {
            var running = run.Nodes.RemoveAll(node => !run.IsUp(node) || run.IsPaused(node));
            var newest = running.Select(node => run.Inspect(node)!.Placement).MaxBy(placement => placement?.Epoch);
            return [.. running.Where(node => newest?.HasMember(node) == true)];
        }
    }

    private IEnumerable<Placement> Placements => run.Nodes.Select(node => run.Inspect(node)?.Placement).OfType<Placement>();

    public void Wait(TimeSpan time) => run.RunUntil(run.Now + time);

    public bool IsAccepted(NodeId via, NodeCommand command)
    {
        run.TakeCommandAnswers();
        run.Apply(run.WithNextId(new CommandAction(via, command)));
        Wait(TimeSpan.FromMilliseconds(100));
        return run.TakeCommandAnswers() is [.., not CommandAnswer.Refused];
    }

    /// <summary>Sends a request for one new key in each range of the ring through each entry node.</summary>
    public RangeResults TryEveryRange(IEnumerable<NodeId> entries, params OperationKind[] kinds)
    {
        uint[] ends =
        [
            .. Placements.SelectMany(placement => new[] { placement.Current, placement.Next }).OfType<HashRing>()
                .SelectMany(ring => ring.Partitions()).Select(range => range.End.Value).Distinct().Order(),
        ];
        var samples = (
            from index in Enumerable.Range(0, ends.Length)
            let range = new RingRange(new(ends[index == 0 ? ^1 : index - 1]), new(ends[index]))
            let found = Array.BinarySearch(Positions, range.End.Value)
            let key = KeysByPosition[((found < 0 ? ~found - 1 : found) + Positions.Length) % Positions.Length]
            where range.Contains(new(key.Position))
            select (key.Text, range.Length)).ToList();

        // The gets come first, because a put would give the key to the fallback nodes.
        var results = kinds.SelectMany(kind => TryKeys(entries, samples.Select(sample => sample.Text), kind))
            .ToLookup(result => result.Key, result => result.Succeeded);
        var served = samples.Where(sample => !results[sample.Text].Contains(false)).Sum(sample => sample.Length);
        return new(
            [.. results.SelectMany(outcomes => outcomes)], 100.0 * served / RingPosition.Count,
            IsComplete: samples.Count == ends.Length);
    }

    /// <summary>Sends all requests at once, and returns whether each one succeeded.</summary>
    public List<(string Key, bool Succeeded)> TryKeys(
        IEnumerable<NodeId> entries, IEnumerable<string> keys, OperationKind kind)
    {
        List<(string Key, OperationId Id)> sent = [];
        run.TakeResponses();
        foreach (var (via, key) in from via in entries from key in keys select (via, key))
        {
            var request = kind == OperationKind.Get
                ? SessionTestHarness.CreateGet(key)
                : SessionTestHarness.CreatePut(key, "milk");
            sent.Add((key, run.NextOperation(via)));
            run.Apply(new RequestAction(via, request with { Operation = sent[^1].Id }));
        }

        Wait(RequestTime);
        var responses = run.TakeResponses().ToLookup(one => one is ClientResponse.Read or ClientResponse.Written);
        FirstError ??= responses[false].Select(one => $"{kind} {one.Operation} on {one.Coordinator}: "
            + $"{FailedResponses.Describe(one).Error} Silent: {string.Join(',', one.Replicas.Silent)}.").FirstOrDefault();
        var succeeded = responses[true].Select(response => response.Operation).ToHashSet();
        return sent.ConvertAll(request => (request.Key, succeeded.Contains(request.Id)));
    }

    public void Dispose() => run.Dispose();

    /// <summary>The outcomes of <see cref="TryEveryRange"/>.</summary>
    /// <param name="Percent">The share of the ring in which every request succeeded.</param>
    /// <param name="IsComplete">False if a range was too small to contain any of the prepared keys.</param>
    internal sealed record RangeResults(bool[] Outcomes, double Percent, bool IsComplete)
    {
        public bool AllSucceeded => Outcomes.Length > 0 && !Outcomes.Contains(false);

        public bool AllFailed => !Outcomes.Contains(true);

        public bool SomeFailed => !AllSucceeded || !IsComplete;
    }
}

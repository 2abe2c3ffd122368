namespace DynamoKv.Tests.Simulation.Recovery;

/// <summary>Sends the requests of a <see cref="ChangeTrial"/>, and checks reads against acknowledged writes.</summary>
/// <remarks>
/// A write is excused only if every node that acknowledged it was forgotten or lost for good. A key is not checked
/// after a write to it has failed, because the outcome of that write is unknown.
/// </remarks>
internal sealed class ChangeClient(SimulationRun run, List<string> problems)
{
    private static readonly RequestOptions Strict = new(IsSloppy: false);

    private readonly Dictionary<Key, AcknowledgedWrite> _latest = [];
    private readonly Dictionary<OperationId, Action<ClientResponse>> _pending = [];
    private readonly HashSet<NodeId> _excused = [];
    private int _writeCount;

    public int CheckedKeyCount => _latest.Values.Count(IsOwed);

    public void Excuse(NodeId node) => _excused.Add(node);

    /// <summary>Writes a new value that supersedes the key's last acknowledged one.</summary>
    public void Put(NodeId via, Key key, bool isStrict) => Write(via, key, $"v{++_writeCount}", isStrict);

    public void Delete(NodeId via, Key key, bool isStrict)
    {
        if (_latest.ContainsKey(key))
        {
            Write(via, key, value: null, isStrict);
        }
    }

    /// <summary>Reads a key during the change. The read may fail, but must not give a wrong answer.</summary>
    public void Get(NodeId via, Key key, bool isStrict)
    {
        if (_latest.GetValueOrDefault(key) is not { } write)
        {
            return;
        }

        var wasOnAllReplicas = IsOnAllReplicas(write);
        Send(via, new ClientRequest.Get(run.NextOperation(via), key, GetOptions(isStrict)), response =>
        {
            if (response is not ClientResponse.Read read || !ReferenceEquals(write, _latest.GetValueOrDefault(key)))
            {
                return;
            }

            if (!read.Versions.HasLiveValue && wasOnAllReplicas && IsOnAllReplicas(write))
            {
                Report("False 404", write, $"is on all its replicas, but {Describe(read)}");
            }
            else if (isStrict && write.IsStrict && IsOwed(write) && !write.IsIn(read.Versions))
            {
                Report("Stale", write, $"was missed by a strict read: {Describe(read)}");
            }
        });
    }

    /// <summary>Checks the disks of a settled cluster, and starts a strict read of every key.</summary>
    public void CheckEveryKey(ImmutableArray<NodeId> members)
    {
        foreach (var (index, write) in _latest.Values.Where(IsOwed).Index())
        {
            // Once a tombstone has been reaped, every replica's row is empty.
            var rows = GetReplicaRows(write.Key).Where(row => !row.IsEmpty).ToList();
            if (!rows.Exists(write.IsIn) && (write.Value is not null || rows.Count > 0))
            {
                Report(write.Value is null ? "Revived" : "Lost", write, "is on none of its replicas");
                continue;
            }

            var via = members[index % members.Length];
            var get = new ClientRequest.Get(run.NextOperation(via), write.Key, Strict);
            Send(via, get, response => CheckFinalRead(write, response));
        }
    }

    /// <summary>Reads and then writes unused keys with the default quorums, and waits for the responses.</summary>
    public (bool ReadsFail, bool WritesFail) Probe(NodeId via, List<Key> keys)
    {
        var readCount = CountSuccesses(key => new ClientRequest.Get(run.NextOperation(via), key, RequestOptions.None));
        var writeCount = CountSuccesses(key => new ClientRequest.Put(
            run.NextOperation(via), key, RequestOptions.None, WriteContent.Text("probe"), null, OnlyIfAbsent: false));
        return (readCount < keys.Count, writeCount < keys.Count);

        int CountSuccesses(Func<Key, ClientRequest> create)
        {
            List<ClientResponse> responses = [];
            keys.ForEach(key => Send(via, create(key), responses.Add));
            run.RunFor(700);
            ProcessResponses();
            return responses.Count(response => response is ClientResponse.Read or ClientResponse.Stored);
        }
    }

    public void ProcessResponses()
    {
        foreach (var response in run.TakeResponses())
        {
            if (_pending.Remove(response.Operation, out var process))
            {
                process(response);
            }
        }
    }

    /// <summary>Stops waiting for the requests that have no response, and returns their number.</summary>
    public int AbandonRequests()
    {
        var count = _pending.Count;
        _pending.Clear();
        return count;
    }

    private void CheckFinalRead(AcknowledgedWrite write, ClientResponse response)
    {
        if (response is not ClientResponse.Read read)
        {
            var answered = string.Join(", ", response.Replicas.Succeeded);
            Report("Unreadable", write, $"got {response.GetType().Name} on {response.Coordinator} with [{answered}]");
        }
        else if (write.IsStrict && !write.IsIn(read.Versions))
        {
            // A sloppy write may reach some replicas only through anti-entropy, which does not run here.
            var harm = write.Value is null ? "Revived" : "Stale";
            Report(harm, write, $"was missed by a strict read after the change: {Describe(read)}");
        }
    }

    private void Write(NodeId via, Key key, string? value, bool isStrict)
    {
        var context = _latest.Remove(key, out var previous) ? previous.Response.Context : null;
        var (id, options) = (run.NextOperation(via), GetOptions(isStrict));
        ClientRequest request = value is null
            ? new ClientRequest.Delete(id, key, options, context)
            : new ClientRequest.Put(id, key, options, WriteContent.Text(value), context, OnlyIfAbsent: false);
        Send(via, request, response =>
        {
            if (response is ClientResponse.Stored stored)
            {
                _latest[key] = new AcknowledgedWrite(key, value, isStrict, stored, run.Now);
            }
        });
    }

    private void Send(NodeId via, ClientRequest request, Action<ClientResponse> process)
    {
        _pending.Add(request.Operation, process);
        run.Apply(new RequestAction(via, request));
    }

    private bool IsOwed(AcknowledgedWrite write) => !write.Response.Replicas.Succeeded.All(_excused.Contains);

    private bool IsOnAllReplicas(AcknowledgedWrite write) =>
        write.Value is not null && GetReplicaRows(write.Key).All(write.IsIn);

    private IEnumerable<SiblingSet> GetReplicaRows(Key key) =>
        run.Ring.PreferenceListOf(key, run.Quorum.N).Select(node => run.ReadRow(node, key));

    private void Report(string harm, AcknowledgedWrite write, string detail) =>
        problems.Add($"{harm}: at {run.Now}, {write} {detail}.");

    private static string Describe(ClientResponse.Read read) =>
        $"{read.Coordinator} read [{string.Join(", ", GetValues(read.Versions))}] "
        + $"from [{string.Join(", ", read.Replicas.Succeeded)}]";

    private static IEnumerable<string> GetValues(SiblingSet versions) =>
        versions.Siblings.Where(sibling => !sibling.IsTombstone).Select(sibling => sibling.ValueAsText());

    private static RequestOptions GetOptions(bool isStrict) => isStrict ? Strict : RequestOptions.None;

    /// <param name="Value">The value, or null for a delete.</param>
    private sealed record AcknowledgedWrite(
        Key Key, string? Value, bool IsStrict, ClientResponse.Stored Response, Instant At)
    {
        public bool IsIn(SiblingSet versions) =>
            Value is null ? !versions.HasLiveValue : GetValues(versions).Contains(Value);

        public override string ToString() =>
            $"the {(IsStrict ? "strict" : "sloppy")} {(Value is null ? "delete" : $"write {Value}")} of {Key} "
            + $"(acknowledged by [{string.Join(", ", Response.Replicas.Succeeded)}] at {At})";
    }
}

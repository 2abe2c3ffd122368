namespace DynamoKv.Engine.Projections.Graphs;

/// <summary>An immutable history of the writes to one key, built from the event log.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public sealed record VersionHistory(Key Key)
{
    public const int MaxVersions = 500;

    /// <summary>The number of the last applied log entry.</summary>
    public long Through { get; private init; }

    /// <summary>The total number of writes, including writes that are no longer retained.</summary>
    public int Total { get; private init; }

    /// <summary>The latest <see cref="MaxVersions"/> writes, oldest first.</summary>
    public ImmutableList<WrittenVersion> Versions { get; private init; } = [];

    private ImmutableDictionary<OperationId, PendingWrite> PendingWrites { get; init; } = ImmutableDictionary<OperationId, PendingWrite>.Empty;

    public VersionHistory Apply(LogEntry entry) => ApplyEvent(entry) with { Through = entry.Number };

    public VersionHistory Apply(IEnumerable<LogEntry> entries)
    {
        var history = this;
        var through = Through;
        foreach (var entry in entries)
        {
            history = history.ApplyEvent(entry); // Most entries do not affect this key.
            through = entry.Number;
        }

        return history with { Through = through };
    }

    private VersionHistory ApplyEvent(LogEntry entry) => entry.What switch
    {
        WorldEvent.ClientAsked request when request.Key == Key => UpdatePendingWrite(request.Operation, pending => pending with { Client = request.Client }),
        TraceEvent.RequestEntered { Request: ClientRequest.Put put } when put.Key == Key =>
            UpdatePendingWrite(put.Operation, pending => pending with { Context = put.Context?.Clock, IsBlind = put is { Context: null, OnlyIfAbsent: false } }),
        TraceEvent.RequestEntered { Request: ClientRequest.Delete delete } when delete.Key == Key =>
            UpdatePendingWrite(delete.Operation, pending => pending with { Context = delete.Context?.Clock }),
        TraceEvent.VersionsStored stored when stored.Key == Key => RecordVersions(stored.Versions, stored.Operation, entry),
        TraceEvent.HintKept kept when kept.Key == Key => RecordVersions(kept.Versions, kept.Operation, entry),
        TraceEvent.OperationSettled { Response: ClientResponse.Stored response } settled
            when PendingWrites.ContainsKey(response.Operation)
                && (settled.Discarded ?? response.NewVersion) is { } version =>
            RecordVersions(SiblingSet.Single(version), response.Operation, entry), // It may never have been stored.
        TraceEvent.ClientAnswered { Response: ClientResponse.Stored response } => RecordAcknowledgement(response, entry.At),
        WorldEvent.KeyShown shown when shown.Key == Key => RecordVersions(shown.Versions, null, entry),
        WorldEvent.RowsShown shown => shown.Rows.Where(row => row.Key == Key)
            .Aggregate(this, (history, row) => history.RecordVersions(row.Versions, null, entry)),
        _ => this,
    };

    private VersionHistory UpdatePendingWrite(OperationId operation, Func<PendingWrite, PendingWrite> change) => this with
    {
        PendingWrites = (PendingWrites.Count < MaxVersions ? PendingWrites : PendingWrites.Clear())
            .SetItem(operation, change(PendingWrites.GetValueOrDefault(operation) ?? new PendingWrite(null, null))),
    };

    private VersionHistory RecordVersions(SiblingSet versions, OperationId? operation, LogEntry entry)
    {
        var history = this;
        foreach (var version in versions.Siblings)
        {
            if (!history.ContainsVersion(version.Dot))
            {
                history = history.Add(version, operation, entry);
            }
        }

        return history;
    }

    private bool ContainsVersion(Dot dot)
    {
        for (var index = Versions.Count - 1; index >= 0; index--)
        {
            if (Versions[index].Dot == dot)
            {
                return true;
            }
        }

        return false;
    }

    private VersionHistory Add(Sibling version, OperationId? operation, LogEntry entry)
    {
        var request = operation is { } known ? PendingWrites.GetValueOrDefault(known) : null;
        var written = new WrittenVersion(Total + 1, version, entry.Number)
        {
            Operation = operation,
            Client = request?.Client,
            IsBlind = request?.IsBlind == true,
            IsDiscarded = entry.What is TraceEvent.OperationSettled { Discarded: not null },
            // Last-write-wins versions carry no causal history.
            Seen = version.Past.IsEmpty ? request?.Context ?? version.Past : version.Past,
        };
        var appended = Versions.Add(written);
        return this with { Total = Total + 1, Versions = appended.Count > MaxVersions ? appended.RemoveAt(0) : appended };
    }

    private VersionHistory RecordAcknowledgement(ClientResponse.Stored response, Instant now)
    {
        var index = Versions.FindLastIndex(version => version.Dot == response.Dot);
        return index < 0
            ? this
            : this with
            {
                Versions = Versions.SetItem(index, Versions[index] with { AnsweredAt = now }),
                PendingWrites = PendingWrites.Remove(response.Operation),
            };
    }

    private sealed record PendingWrite(string? Client, VectorClock? Context, bool IsBlind = false);
}

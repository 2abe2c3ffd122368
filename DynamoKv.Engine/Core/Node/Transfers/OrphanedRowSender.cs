using DynamoKv.Engine.Node.Background;
using DynamoKv.Engine.Node.Replicas;

namespace DynamoKv.Engine.Node.Transfers;

/// <summary>Sends the orphaned rows that replicas have asked for, with one message in flight to each.</summary>
internal sealed class OrphanedRowSender(NodeScope scope, LocalReplica local)
{
    private readonly SortedDictionary<NodeId, RowStream> _streamsByReplica = [];

    /// <summary>True while rows are on their way, so that offering them again would only send a second copy.</summary>
    public bool IsSending => _streamsByReplica.Values.Any(stream => stream.Window.GetTimeLeft() > TimeSpan.Zero);

    /// <summary>Starts to send rows, unless the replica's earlier ones are still on their way.</summary>
    public void Send(NodeId replica, long epoch, ImmutableArray<TransferRow> rows)
    {
        if (!_streamsByReplica.TryGetValue(replica, out var stream))
        {
            stream = new RowStream(new RecoveryWindow(scope, replica, scope.Options.Transfers.RetryAfter));
            _streamsByReplica.Add(replica, stream);
        }

        if (rows.IsEmpty || stream.Window.GetTimeLeft() > TimeSpan.Zero)
        {
            return;
        }

        if (stream.InFlight is not null)
        {
            stream.Window.RecordTimeout();
        }

        (stream.Epoch, stream.Unsent, stream.InFlight) = (epoch, new Queue<TransferRow>(rows), null);
        SendNext(replica, stream);
    }

    public void RecordResponse(NodeId replica)
    {
        if (_streamsByReplica.GetValueOrDefault(replica) is { InFlight: { } sent } stream)
        {
            stream.InFlight = null;
            stream.Window.RecordResponse(sent);
            SendNext(replica, stream);
        }
    }

    /// <summary>Discards the rows that have not been sent.</summary>
    public void Clear() => _streamsByReplica.Clear();

    private void SendNext(NodeId replica, RowStream stream)
    {
        var rows = ImmutableArray.CreateBuilder<TransferRow>();
        var bytes = 0L;
        while (bytes < stream.Window.Bytes && stream.Unsent.TryDequeue(out var row))
        {
            // A row that has waited for the link may have been replaced by a tombstone, and reaped.
            if (!scope.RecoveryPolicy.AdaptsToLinks || local.Read(row.Key)?.Digest == row.Versions.Digest)
            {
                rows.Add(row);
                bytes += RowWeight.FromVersions(row.Key, row.Versions).Bytes;
            }
        }

        if (rows.Count > 0)
        {
            stream.InFlight = stream.Window.RecordSent(bytes);
            scope.Outbox.Send(replica, new Message.StrayRows(stream.Epoch, rows.DrainToImmutable()));
        }
    }

    private sealed class RowStream(RecoveryWindow window)
    {
        public RecoveryWindow Window => window;

        public long Epoch { get; set; }

        public Queue<TransferRow> Unsent { get; set; } = [];

        public SentCopy? InFlight { get; set; }
    }
}

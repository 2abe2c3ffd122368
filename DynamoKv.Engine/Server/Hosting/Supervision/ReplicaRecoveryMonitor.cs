using DynamoKv.Engine.Hosting.Clocks;
using DynamoKv.Engine.Storage.Backup;
using DynamoKv.Engine.Storage.Files;

namespace DynamoKv.Engine.Hosting.Supervision;

/// <summary>Reports rollback audits and rebuilds, and moves set-aside rows to backup files (docs/adr/0068).</summary>
internal sealed class ReplicaRecoveryMonitor(string? folder, HostClock clock, IReplicaRecoveryObserver? observer)
{
    private HostedIncarnation? _lastExported;
    private bool _isAuditing, _isRebuilding;
    private long _rejectedOrphans;

    /// <summary>Call after each commit. A failed export is repeated at the next start.</summary>
    public void Update(HostedIncarnation incarnation)
    {
        if (_isAuditing != incarnation.Node.Scope.Recovery.IsAuditing)
        {
            (_isAuditing, _lastExported) = (!_isAuditing, null);
            observer?.AuditChanged(_isAuditing);
        }

        if (_isRebuilding != incarnation.Node.IsRebuilding)
        {
            _isRebuilding = !_isRebuilding;
            observer?.RebuildChanged(_isRebuilding);
        }

        if (_rejectedOrphans != incarnation.Node.RejectedOrphanCount)
        {
            _rejectedOrphans = incarnation.Node.RejectedOrphanCount;
            if (_rejectedOrphans > 0)
            {
                observer?.OrphansRejected(_rejectedOrphans);
            }
        }

        if (_lastExported != incarnation && !_isAuditing && folder is not null)
        {
            _lastExported = incarnation;
            Export(incarnation, folder);
        }
    }

    private void Export(HostedIncarnation incarnation, string directory)
    {
        var (store, rows, exported) = (incarnation.Store, incarnation.Node.SetAsideRows, 0);
        var paths = Enumerable.Range(1, int.MaxValue)
            .Select(number => Path.Combine(directory, FormattableString.Invariant($"set-aside-{number}.backup")));
        try
        {
            for (var rest = rows.Read(); rest.Any(); rest = rows.Read().Skip(exported))
            {
                // A backup must be in key order, which starts again if an audit restarted or returned to a key.
                var count = 1 + rest.Zip(rest.Skip(1))
                    .TakeWhile(pair => Utf8KeyOrder.Instance.Compare(pair.First.Key, pair.Second.Key) < 0).Count();
                var path = paths.First(candidate => !Path.Exists(candidate));
                AtomicFile.Write(
                    path, isPrivate: true, file => Write(file, store, rest.Take(count), count),
                    beforeRename: written => NodeBackup.Verify(File.ReadLines(written)));
                exported += count;
                observer?.Exported(path, count);
            }

            rows.Clear();
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or StoreFullException
            or BackupRefusedException)
        {
            observer?.ExportFailed(error);
        }

        store.Commit();
    }

    private void Write(Stream file, IReplicaStore store, IEnumerable<KeyVersions> rows, int count)
    {
        // With a grace period of zero, a restore refuses the file by default.
        var text = new BackupText(store.Node, store.Incarnation) { IsSetAside = true, Grace = TimeSpan.Zero };
        void WriteLine(string line) => file.Write(Encoding.UTF8.GetBytes(line + '\n'));
        WriteLine(text.Header(count, clock.WallTime));
        foreach (var (key, versions) in rows)
        {
            WriteLine(text.Row(key, versions));
        }

        WriteLine(text.Footer());
    }
}

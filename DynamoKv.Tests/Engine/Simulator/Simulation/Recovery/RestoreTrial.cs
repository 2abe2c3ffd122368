namespace DynamoKv.Tests.Simulation.Recovery;

/// <summary>Runs one <see cref="RestoreCase"/> with the protocol of real nodes, and checks the outcome.</summary>
internal sealed class RestoreTrial(RestoreCase plan, ulong seed) : IDisposable
{
    private const string SnapshotName = "snapshot";

    private static readonly NodeId A = new("A"), B = new("B");

    private readonly BackedUpCluster _cluster = new(RecoveryTrial.CreateScenario(plan.Size, plan.Quorum, seed));
    private readonly NodeId _subject = new($"{"ABCD"[plan.Size - 1]}");
    private readonly List<string> _problems = [];
    private List<Key> _deleted = [];
    private List<Key> _restored = [];

    private SimulationRun Simulation => _cluster.Run;

    /// <summary>Returns one line for each broken promise.</summary>
    public List<string> Run()
    {
        if (plan.Past != MemberPast.Founded)
        {
            Rejoin();
        }

        Restore(BackUpAndLoseKeys());
        Check("after the restore");
        if (_problems.Count > 0)
        {
            return _problems;
        }

        if (plan.Interruption == Interruption.Snapshot)
        {
            _cluster.DeleteAndReap(_restored);
            (_deleted, _restored) = ([.. _deleted, .. _restored], []);
            _cluster.ReturnToSnapshot(_subject, SnapshotName);
            Check("after the return to the snapshot");
        }

        _cluster.Restart(A, CrashLoss.Disk);
        Check("after a later rebuild");
        return _problems;
    }

    public void Dispose() => _cluster.Dispose();

    private void Rejoin()
    {
        _deleted = _cluster.Write("old", 12);
        _cluster.Forget(_subject, plan.Past == MemberPast.RejoinedEmpty ? CrashLoss.Disk : CrashLoss.Unsynced);
        _cluster.DeleteAndReap(_deleted);
        Simulation.Apply(new RestartAction(_subject));
        _cluster.Join(_subject);
        Check("after the rejoin");
    }

    private List<string> BackUpAndLoseKeys()
    {
        var keys = _cluster.Write("saved", 24);
        _restored = _cluster.FindStored(_subject, keys);
        var backup = _cluster.BackUp(_subject);
        if (plan.Grows)
        {
            _cluster.Grow();
            Assert.Contains(_restored, key => !Simulation.Ring.PreferenceListOf(key, plan.Quorum.N).Contains(_subject));
        }

        _cluster.DeleteAndReap(keys);
        return backup;
    }

    private void Restore(List<string> backup)
    {
        var stopped = plan.Peers == RunningPeers.All ? [] : Simulation.Nodes.Remove(_subject).ToList();
        foreach (var node in stopped)
        {
            var losesDisk = node == B && plan.Peers == RunningPeers.OneNewDisk;
            Simulation.Apply(new CrashAction(node, losesDisk ? CrashLoss.Disk : CrashLoss.Unsynced));
        }

        _cluster.Restore(_subject, backup);
        if (plan.Peers == RunningPeers.OneNewDisk)
        {
            stopped.Remove(B);
            Simulation.Apply(new RestartAction(B));
        }

        Simulation.RunFor(1_500);
        Interrupt();
        stopped.ForEach(node => Simulation.Apply(new RestartAction(node)));
    }

    private void Interrupt()
    {
        if (plan.Interruption == Interruption.Restart)
        {
            _cluster.Restart(_subject, CrashLoss.Unsynced);
        }
        else if (plan.Interruption == Interruption.Snapshot)
        {
            Simulation.Apply(new RollbackAction(SnapshotName, _subject));
        }
    }

    private void Check(string moment)
    {
        if (!_cluster.Settle())
        {
            _problems.Add($"[{string.Join(", ", _cluster.UnhealthyMembers)}] are not healthy {moment}.");
            return;
        }

        // A second copy can hide an audit that set the first one aside.
        var setAside = Simulation.SetAsideRows(_subject).Select(row => row.Key).Intersect(_restored);
        var (missing, returned) = (_restored.Except(_cluster.FindReadable(_restored)), _cluster.FindReadable(_deleted));
        _problems.AddRange(setAside.Take(1).Select(key => $"The restored key {key} is set aside {moment}."));
        _problems.AddRange(missing.Take(1).Select(key => $"The restored key {key} is unreadable {moment}."));
        _problems.AddRange(returned.Take(1).Select(key => $"The deleted key {key} is back {moment}."));
    }
}

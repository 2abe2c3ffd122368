namespace DynamoKv.Engine.Node.Transfers;

/// <summary>Creates incoming transfers, resuming their progress after a crash or a plan change.</summary>
internal sealed class IncomingTransferInitializer(NodeScope scope, TransferStateStore stateStore)
{
    /// <summary>Returns the incoming transfers for a plan, which is null if no change is in progress.</summary>
    /// <param name="previous">The previous transfers. Progress is kept only if the same ranges still move.</param>
    public ImmutableArray<IncomingTransfer> CreateTransfers(
        TransferPlan? plan, ImmutableArray<IncomingTransfer> previous)
    {
        ImmutableArray<IncomingTransfer> current = plan is null ? [] :
            [.. plan.Moves.Where(move => move.Target == scope.Self).Select(move => ResumeOrLoad(move, plan, previous))];
        var currentMoves = current.Select(incoming => incoming.Move.Digest).ToList();
        foreach (var obsolete in previous.Where(known => !currentMoves.Contains(known.Move.Digest)))
        {
            foreach (var stream in obsolete.Streams)
            {
                DeleteProgressIfUnused(obsolete.Move, stream.Sender, current);
            }
        }

        return current;
    }

    /// <summary>Adds streams from all other replicas to replace an unresponsive source.</summary>
    public void ReplaceSource(IncomingTransfer incoming, TransferPlan plan) =>
        incoming.ReplaceSource(incoming.Move.Others.Select(other => LoadStream(incoming.Move, other, plan)));

    // Saved progress is valid only if this node skipped no epoch and therefore missed no writes to these ranges.
    private static bool CanResume(IncomingTransfer known, RangeMove move, TransferPlan plan) =>
        known.Move.Digest == move.Digest && (plan.Epoch - known.SourceStream.Progress.Epoch) is 0 or 1;

    private IncomingTransfer ResumeOrLoad(RangeMove move, TransferPlan plan, ImmutableArray<IncomingTransfer> previous)
    {
        var resumable = previous.FirstOrDefault(known => CanResume(known, move, plan));
        return resumable is null ? LoadTransfer(move, plan) : CarryOverProgress(resumable, plan);
    }

    // A full disk loses only the checkpoint.
    private IncomingTransfer CarryOverProgress(IncomingTransfer known, TransferPlan plan)
    {
        foreach (var stream in known.Streams)
        {
            stream.Progress = stream.Progress with { Epoch = plan.Epoch };
            stateStore.TrySaveProgress(known.Move, stream.Sender, stream.Progress);
        }

        return known;
    }

    private IncomingTransfer LoadTransfer(RangeMove move, TransferPlan plan)
    {
        var incoming = new IncomingTransfer(move, LoadStream(move, move.Source, plan));
        if (move.Others.Any(other => stateStore.FindProgress(move, other, plan.Epoch) is not null))
        {
            ReplaceSource(incoming, plan);
        }

        return incoming;
    }

    private IncomingTransferStream LoadStream(RangeMove move, NodeId sender, TransferPlan plan)
    {
        var found = stateStore.FindProgress(move, sender, plan.Epoch);
        var progress = found ?? new TransferProgress(plan.Epoch, move.Digest, Cursor: null, KeyCount: 0, IsDone: false);
        NodeId? replacedSource = sender == move.Source ? null : move.Source;
        return new IncomingTransferStream(sender, replacedSource, progress, isResumed: found is not null);
    }

    // Checkpoints are keyed by source and sender, so a newer transfer from the same source may share this checkpoint.
    private void DeleteProgressIfUnused(RangeMove move, NodeId sender, ImmutableArray<IncomingTransfer> current)
    {
        if (current.All(incoming => incoming.Move.Source != move.Source))
        {
            stateStore.DeleteProgress(move, sender);
        }
    }
}

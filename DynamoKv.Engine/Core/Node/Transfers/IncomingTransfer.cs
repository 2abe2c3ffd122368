namespace DynamoKv.Engine.Node.Transfers;

/// <summary>Tracks an incoming range transfer, which uses the other replicas if its source fails.</summary>
internal sealed class IncomingTransfer(RangeMove move, IncomingTransferStream sourceStream)
{
    private IncomingTransferStream[] _replacementStreams = [];
    private Instant? _replacementsResumeAt; // Not stored. After a restart, the source's next batch sets it again.

    public RangeMove Move { get; } = move;

    public IncomingTransferStream SourceStream { get; } = sourceStream;

    public bool IsSourceReplaced => _replacementStreams.Length > 0;

    public IEnumerable<IncomingTransferStream> Streams => _replacementStreams.Prepend(SourceStream);

    /// <summary>True once all rows have arrived from the source, or from all the other replicas.</summary>
    public bool IsDone => SourceStream.Progress.IsDone || AreReplacementsDone;

    public long ReceivedKeyCount => Streams.Sum(stream => stream.Progress.KeyCount);

    private bool AreReplacementsDone =>
        IsSourceReplaced && Array.TrueForAll(_replacementStreams, stream => stream.Progress.IsDone);

    /// <summary>Returns the stream from a sender, or null if there is none.</summary>
    public IncomingTransferStream? FindStream(NodeId sender) =>
        Streams.FirstOrDefault(stream => stream.Sender == sender);

    public void ReplaceSource(IEnumerable<IncomingTransferStream> replacements) =>
        _replacementStreams = [.. replacements];

    /// <summary>Returns true if a stream requests nothing for now, because the source sends the same ranges.</summary>
    /// <remarks>A suspended stream keeps its cursor, and has no effect on <see cref="IsDone"/>.</remarks>
    public bool IsSuspended(IncomingTransferStream stream, Instant now) =>
        stream != SourceStream && now < _replacementsResumeAt;

    /// <summary>Suspends the streams that replace the source. Streams that are added later start at once.</summary>
    public void SuspendReplacements(Instant until) => _replacementsResumeAt = IsSourceReplaced ? until : null;

    public void ResumeReplacements() => _replacementsResumeAt = null;
}

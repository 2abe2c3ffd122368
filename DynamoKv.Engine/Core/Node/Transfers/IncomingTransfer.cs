namespace DynamoKv.Engine.Node.Transfers;

/// <summary>Tracks an incoming range transfer, which uses the other replicas if its source fails.</summary>
internal sealed class IncomingTransfer(RangeMove move, IncomingTransferStream sourceStream)
{
    private IncomingTransferStream[] _replacementStreams = [];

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
}

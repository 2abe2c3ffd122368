using DynamoKv.Engine.Networking;

namespace DynamoKv.Engine.Hosting;

/// <summary>Routes each peer request to the handler for its subject.</summary>
/// <param name="others">An optional fallback handler for all other subjects.</param>
internal sealed class PeerRequestRouter(IReadOnlyDictionary<string, IPeerRequestHandler> desks, IPeerRequestHandler? others = null) : IPeerRequestHandler
{
    /// <inheritdoc/>
    /// <exception cref="NotSupportedException">The subject has no handler.</exception>
    public Task<ReadOnlyMemory<byte>> AnswerAsync(
        NodeId asker, string subject, ReadOnlyMemory<byte> question, CancellationToken cancellation) =>
        GetHandler(subject).AnswerAsync(asker, subject, question, cancellation);

    /// <inheritdoc/>
    /// <exception cref="NotSupportedException">The subject has no handler.</exception>
    public IAsyncEnumerable<ReadOnlyMemory<byte>> StreamAsync(
        NodeId asker, string subject, ReadOnlyMemory<byte> question, CancellationToken cancellation) =>
        GetHandler(subject).StreamAsync(asker, subject, question, cancellation);

    private IPeerRequestHandler GetHandler(string subject) => desks.GetValueOrDefault(subject) ?? others
        ?? throw new NotSupportedException($"This node does not support '{subject}' requests. The sender may be running a newer version.");
}

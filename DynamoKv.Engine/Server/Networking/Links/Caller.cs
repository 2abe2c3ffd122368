// Begins conversations.
using DynamoKv.Engine.Networking.Connections;
using DynamoKv.Engine.Networking.Handshakes;
using Grpc.Core;
using Grpc.Net.Client;

namespace DynamoKv.Engine.Networking.Links;

/// <summary>Begins conversations, and remembers where somebody answered.</summary>
/// <param name="self">Who calls.</param>
/// <param name="book">Where others are.</param>
/// <param name="options">How long it may take.</param>
/// <param name="time">The clock.</param>
internal sealed class Caller(Identity self, AddressBook book, TransportOptions options, TimeProvider time)
{
    /// <summary>Calls.</summary>
    /// <param name="address">Whom: a node address.</param>
    /// <param name="purpose">What for.</param>
    /// <param name="receiver">Who has to answer; null: whoever does.</param>
    /// <param name="cancellation">Ends the conversation, also later.</param>
    /// <exception cref="HandshakeException">When the other side is not whom this node wants to talk to.</exception>
    /// <exception cref="RpcException">When nobody answers, or the callee refuses.</exception>
    /// <exception cref="TimeoutException">When it takes too long.</exception>
    public async Task<Call> CallAsync(string address, Purpose purpose, NodeId? receiver, CancellationToken cancellation)
    {
        if (!book.IsAcceptable(address, out var known))
        {
            throw new HandshakeException(
                $"Cannot connect to {address}. Without a cluster secret, a node can connect only to nodes on the same machine.");
        }

        using var patience = new CancellationTokenSource(options.ConnectWithin, time);
        var life = CancellationTokenSource.CreateLinkedTokenSource(cancellation, patience.Token); // no timer is left once patience is disposed
        GrpcChannel? channel = null;
        try
        {
            var call = purpose == Purpose.Messages
                ? await FrameDialler.TryCallAsync(known, options, time, life.Token).ConfigureAwait(false)
                : null;
            call ??= (channel = Channels.To(known, options)).CreateCallInvoker()
                .AsyncDuplexStreamingCall(NodeService.Converse, null, new CallOptions(cancellationToken: life.Token));
            var conversation = await PeerConversation
                .BeginAsync(call, self, purpose, receiver, () => book.All, life.Token).ConfigureAwait(false);
            if (purpose != Purpose.Probe)
            {
                Learn(conversation, known);
            }

            return new Call(channel, conversation, life);
        }
        catch (Exception broken)
        {
            channel?.Dispose();
            life.Dispose();
            if (patience.IsCancellationRequested && !cancellation.IsCancellationRequested)
            {
                throw new TimeoutException($"The connection to {known} timed out after {options.ConnectWithin.TotalSeconds:0.#} s.", broken);
            }

            throw;
        }
    }

    /// <summary>
    /// As <see cref="CallAsync"/>, and again after a rest where the callee greets too many others, for as long as a
    /// call may take. Who is turned away has said nothing yet, so nothing is said twice.
    /// </summary>
    public async Task<Call> CallUntilGreetedAsync(
        string address, Purpose purpose, NodeId? receiver, CancellationToken cancellation)
    {
        var began = time.GetTimestamp();
        var rest = new BackOff(options.FirstRest, options.LongestRest, new DeterministicRandom((ulong)began));
        while (true)
        {
            try
            {
                return await CallAsync(address, purpose, receiver, cancellation).ConfigureAwait(false);
            }
            catch (RpcException full) when (full.StatusCode == StatusCode.ResourceExhausted)
            {
                var pause = rest.Next();
                if (time.GetElapsedTime(began) + pause > options.ConnectWithin)
                {
                    throw;
                }

                await Task.Delay(pause, time, cancellation).ConfigureAwait(false);
            }
        }
    }

    private void Learn(PeerConversation conversation, string dialled)
    {
        var (callee, process) = (conversation.Callee.Receiver, conversation.Callee.Process);
        if (callee == self.Self)
        {
            return;
        }

        book.LearnFromItself(callee, process.Address.Length > 0 ? process.Address : dialled, process.StartedAt);
        book.LearnFromOthers(conversation.Welcome.Places, self.Self);
    }
}

/// <summary>A conversation with all that belongs to it.</summary>
internal sealed class Call(GrpcChannel? channel, PeerConversation conversation, CancellationTokenSource life)
    : IDisposable
{
    public PeerConversation Conversation => conversation;

    public void Dispose()
    {
        conversation.Dispose();
        channel?.Dispose();
        life.Dispose();
    }
}

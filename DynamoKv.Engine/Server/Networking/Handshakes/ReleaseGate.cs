// The check that a peer runs a supported release, and the error for one that does not.
using System.Collections.Concurrent;
using System.Text.Json;
using System.Text.Json.Nodes;
using DynamoKv.Engine.Networking.Links;
using Grpc.Core;

namespace DynamoKv.Engine.Networking.Handshakes;

/// <summary>Refuses peers that are older than <see cref="OldestRelease"/>. Thread-safe.</summary>
/// <remarks>
/// That release offers the same wire versions as its predecessors, so such a peer is asked for its status report, once
/// per process. Questions between members are not checked, so two nodes never wait for each other's answer. Delete the
/// question when wire version 2 is no longer supported.
/// </remarks>
internal sealed class ReleaseGate(TransportContext context, PeerConnector connector)
{
    public static readonly Version OldestRelease = new(0, 11, 0);

    // Only releases after the oldest supported one offer this wire version.
    private const int TrustedWireVersion = 3;

    private static readonly PeerRequestFrame ReportRequest = new("account", "{}"u8.ToArray(), IsStreaming: false);

    private readonly ConcurrentDictionary<NodeId, PeerRelease> _releases = new();

    /// <summary>Completes if an authenticated peer's process runs a supported release.</summary>
    /// <param name="address">The node address at which the peer can be asked.</param>
    /// <exception cref="UnsupportedReleaseException">The peer is too old.</exception>
    /// <exception cref="RpcException">The peer did not answer, so the connection must be retried.</exception>
    public async Task AdmitAsync(
        NodeId peer, WireVersions versions, ProcessInstance process, string address, CancellationToken cancellation)
    {
        if (versions.Newest >= TrustedWireVersion)
        {
            return;
        }

        if (!_releases.TryGetValue(peer, out var known) || !known.Process.IsSameInstance(process))
        {
            known = await AskAsync(peer, process, address, cancellation).ConfigureAwait(false)
                ?? throw HandshakeResponder.CreateRejection(
                    StatusCode.Unavailable, $"{context.Self} could not ask {peer} at {address} for its release.");
            if (_releases.Count < AddressBook.MaxEntries || _releases.ContainsKey(peer))
            {
                _releases[peer] = known;
            }
        }

        if (!Version.TryParse(known.Release?.Split('-')[0], out var release) || release < OldestRelease)
        {
            throw new UnsupportedReleaseException(peer, context.Self);
        }
    }

    // Returns null if the process did not send a report, as when it is starting or overloaded.
    private async Task<PeerRelease?> AskAsync(
        NodeId peer, ProcessInstance process, string address, CancellationToken cancellation)
    {
        try
        {
            using var call = await connector.ConnectAsync(address, ConnectionPurpose.Question, peer, cancellation)
                .ConfigureAwait(false);
            await call.Stream.SendAndCompleteAsync(ReportRequest.ToFrame(), cancellation).ConfigureAwait(false);
            var reply = await new PeerResponseReader(context.Options.MaxAnswerBytes)
                .ReadNextAsync(call.Stream, cancellation).ConfigureAwait(false);
            return call.Stream.ServerChallenge.Process.IsSameInstance(process)
                && reply is { } json && JsonNode.Parse(json.Span)?["Value"] is { } report
                    ? new PeerRelease(process, (string?)report["Build"]?["Version"])
                    : null;
        }
        catch (Exception error) when (
            (error is JsonException || TransportErrors.IsNetworkFailure(error)) && !cancellation.IsCancellationRequested)
        {
            return null;
        }
    }

    private sealed record PeerRelease(ProcessInstance Process, string? Release);
}

/// <summary>Rejects a peer that is too old. Both nodes show the message.</summary>
internal sealed class UnsupportedReleaseException(NodeId peer, NodeId self)
    : RpcException(new Status(StatusCode.FailedPrecondition, Describe(peer, self)), Describe(peer, self))
{
    private static string Describe(NodeId peer, NodeId self) =>
        $"{peer} runs a release older than {ReleaseGate.OldestRelease}, which {self} cannot work with. Either upgrade "
        + $"every node to {ReleaseGate.OldestRelease} first, one at a time, or stop every node and then start them all "
        + "with the new release. See 'Upgrade from 0.10.0 or earlier' in the manual.";
}

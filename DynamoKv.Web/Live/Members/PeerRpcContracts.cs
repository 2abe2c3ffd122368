// The request and response types for RPCs between members.
using System.Text.Json;
using DynamoKv.Engine.Hosting;
using DynamoKv.Engine.Networking;
using DynamoKv.Web.Sessions.Serialization;

namespace DynamoKv.Web.Live.Members;

/// <summary>The names of the RPCs that members use to serve the UI and admin commands.</summary>
internal static class PeerRpcMethods
{
    public const string Report = "account";
    public const string Host = "host";
    public const string Rows = "rows";
    public const string KeyState = "holding";
    public const string Events = "events";
    public const string Hints = "hints";
    public const string Storage = "storage";
    public const string Merkle = "merkle";
    public const string Request = "request";
    public const string Command = "command";
    public const string Fault = "fault";
    public const string Trace = "trace";
}

/// <summary>The body of a peer request that has no parameters.</summary>
internal sealed record EmptyPeerRequest;

/// <summary>A peer request for the top levels of the Merkle tree at a ring position.</summary>
internal sealed record PeerMerkleRequest(RingPosition Position, int Levels);

/// <summary>The response to a Merkle tree request. The root is null if the member has no such tree.</summary>
internal sealed record PeerMerkleResponse(Engine.AntiEntropy.MerkleNode? Root);

/// <summary>A peer request about a single key.</summary>
internal sealed record PeerKeyRequest(Key Key);

/// <summary>A peer response that contains either a value or an error.</summary>
/// <param name="Problem">
/// The error code: "busy" (not attempted), "stopped" (outcome unknown), "senseless" (fault rejected) or "refused"
/// (invalid request).
/// </param>
internal sealed record PeerReply<T>(T? Value, string? Problem, string? Message)
{
    public const string Busy = "busy";
    public const string Stopped = "stopped";
    public const string InvalidRequest = "refused";
    public const string FaultRejected = "senseless";

    /// <summary>Returns the value, or throws the exception that matches the error code.</summary>
    public T Unwrap(NodeId peer) => Problem switch
    {
        null => Value ?? throw new PeerSilentException(peer, $"{peer} returned an empty response."),
        Busy => throw new NodeBusyException(Message ?? $"{peer} is too busy to accept the request."),
        FaultRejected => throw new FaultRejectedException(Message ?? $"{peer} rejected the request to inject the fault."),
        Stopped => throw new NodeStoppedException(Message ?? $"{peer} has stopped."),
        _ => throw new PeerSilentException(peer, Message ?? $"{peer} could not process the request."),
    };

    /// <summary>Runs a handler and serializes its result, converting known exceptions to error responses.</summary>
    public static async Task<ReadOnlyMemory<byte>> ExecuteAndSerializeAsync(Func<Task<T>> handler)
    {
        try
        {
            return LiveJson.Serialize(new PeerReply<T>(await handler(), null, null));
        }
        catch (NodeBusyException busy)
        {
            return LiveJson.Serialize(new PeerReply<T>(default, Busy, busy.Message));
        }
        catch (NodeStoppedException stopped)
        {
            return LiveJson.Serialize(new PeerReply<T>(default, Stopped, stopped.Message));
        }
        catch (FaultRejectedException refused)
        {
            return LiveJson.Serialize(new PeerReply<T>(default, FaultRejected, refused.Message));
        }
        catch (Exception malformed) when (malformed is JsonException or NotSupportedException)
        {
            return LiveJson.Serialize(new PeerReply<T>(default, InvalidRequest, "The request is invalid. " + malformed.Message));
        }
    }
}

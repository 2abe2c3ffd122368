using System.Net.Sockets;
using System.Security.Authentication;
using DynamoKv.Engine.Networking.Handshakes;
using Grpc.Core;

namespace DynamoKv.Engine.Networking.Links;

/// <summary>Classifies transport exceptions and formats them for users and the log.</summary>
internal static class TransportErrors
{
    public static bool IsNetworkFailure(Exception error) =>
        error is RpcException or HandshakeException or FormatException or OperationCanceledException or TimeoutException
            or IOException or SocketException or HttpRequestException or ObjectDisposedException or InvalidOperationException
            or AuthenticationException;

    public static bool IsFromOtherCluster(Exception error) =>
        error is RpcException { StatusCode: StatusCode.PermissionDenied };

    /// <summary>Returns true if the peer is running, but does not accept this node's credentials or identity.</summary>
    public static bool IsRejection(Exception error) =>
        error is not HandshakeException && GetNoticeKind(error) != TransportNoticeKind.Lost;

    /// <summary>Returns true if a call failed without a status from the peer.</summary>
    public static bool IsConnectionLoss(Exception error) => error is OperationCanceledException or IOException
        or SocketException or InvalidOperationException or RpcException { Status.DebugException: not null }
        or RpcException { StatusCode: StatusCode.Cancelled };

    public static string Describe(string peer, Exception error) => error switch
    {
        _ when IsTlsMismatch(error) =>
            $"{peer} and this node do not have TLS certificates from the same certificate authority. "
                + "Start all nodes with the same secrets (DYNAMOKV_SECRETS or DynamoKv:Security:NodeCertificate), or start them all without secrets.",
        RpcException { StatusCode: StatusCode.Unavailable } or SocketException or EndOfStreamException =>
            $"{peer} is unreachable.",
        RpcException refused when refused.Status.Detail.Length > 0 => refused.Status.Detail,
        OperationCanceledException => $"The connection to {peer} was closed.",
        _ => error.Message,
    };

    // Detects that only one side uses TLS, or that the peer's certificate is not trusted.
    private static bool IsTlsMismatch(Exception? error) => error switch
    {
        null => false,
        AuthenticationException or HttpRequestException { HttpRequestError: HttpRequestError.SecureConnectionError or HttpRequestError.InvalidResponse } => true,
        RpcException refused => IsTlsMismatch(refused.Status.DebugException),
        _ => IsTlsMismatch(error.InnerException),
    };

    public static TransportNoticeKind GetNoticeKind(Exception error) => error switch
    {
        _ when IsTlsMismatch(error) => TransportNoticeKind.CalleeRefused, // Retrying cannot fix a TLS mismatch.
        RpcException { StatusCode: StatusCode.AlreadyExists } => TransportNoticeKind.Twin,
        RpcException { StatusCode: StatusCode.Unauthenticated or StatusCode.FailedPrecondition } => TransportNoticeKind.CalleeRefused,
        _ when IsFromOtherCluster(error) => TransportNoticeKind.CalleeRefused,
        HandshakeException => TransportNoticeKind.CalleeRefused,
        _ => TransportNoticeKind.Lost,
    };
}

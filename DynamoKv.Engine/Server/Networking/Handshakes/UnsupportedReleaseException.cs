using Grpc.Core;

namespace DynamoKv.Engine.Networking.Handshakes;

/// <summary>Rejects a peer that is too old. If that peer is the caller, it shows the message too.</summary>
internal sealed class UnsupportedReleaseException(NodeId peer, NodeId self)
    : RpcException(new Status(StatusCode.FailedPrecondition, Describe(peer, self)), Describe(peer, self))
{
    /// <summary>The title of the manual's section on releases before <see cref="OldestRelease"/>.</summary>
    public const string ManualSection = "Upgrade from 0.12.0 or earlier";

    /// <summary>The first release that has the oldest of <see cref="WireVersions.Supported"/>.</summary>
    public static Version OldestRelease { get; } = new(0, 13, 0);

    private static string Describe(NodeId peer, NodeId self) =>
        $"{peer} runs a release older than {OldestRelease}, which {self} cannot work with. Either do a rolling upgrade "
        + $"to each release up to {OldestRelease} first, or stop every node and then start them all with the new "
        + $"release. See '{ManualSection}' in the manual.";
}

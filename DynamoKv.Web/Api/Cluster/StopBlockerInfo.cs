using System.ComponentModel;
using System.Text.Json;
using DynamoKv.Web.Sessions.Monitoring;

namespace DynamoKv.Web.Api.Cluster;

/// <summary>A condition of one member that makes it unsafe to stop another.</summary>
[Description(
    "The reason is not_responding, not_operational, disconnected, slow_link, auditing, rebuilding, catching_up or "
    + "transferring.")]
internal sealed record StopBlockerInfo(string Node, string Reason, IReadOnlyList<string> WaitingFor, string Message)
{
    public static StopBlockerInfo From(StopBlocker blocker) => new(
        blocker.Node.Value, JsonNamingPolicy.SnakeCaseLower.ConvertName(blocker.Kind.ToString()),
        ApiDtoMapper.ToNodeNames(blocker.WaitingFor), blocker.Message);
}

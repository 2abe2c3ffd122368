using System.ComponentModel;
using System.Text.Json;
using DynamoKv.Web.Sessions.Monitoring;

namespace DynamoKv.Web.Api.Cluster;

/// <summary>Whether the members in the 'stop' parameter can be stopped together.</summary>
[Description(
    "The verdict is safe if nothing blocks the stop and every key could be read and written without those members, "
    + "never if the quorums would not allow it even with healthy members, and otherwise not_yet.")]
internal sealed record StopCheckInfo(string Verdict, string Message)
{
    public static StopCheckInfo From(StopAdvice advice) =>
        new(JsonNamingPolicy.SnakeCaseLower.ConvertName(advice.Verdict.ToString()), advice.Message);
}

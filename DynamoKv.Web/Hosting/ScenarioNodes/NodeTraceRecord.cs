using System.Text.Json.Serialization;

namespace DynamoKv.Web.Hosting.ScenarioNodes;

/// <summary>One line of a <see cref="NodeTraceFile"/>. Exactly one property is set.</summary>
internal sealed record NodeTraceRecord
{
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public TimedTraceEvent? Event { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public CommitSample? Commit { get; init; }

    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public MessageSample? Message { get; init; }
}

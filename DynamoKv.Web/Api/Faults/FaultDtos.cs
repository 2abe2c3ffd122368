// Response types for faults. Property names are serialized in snake_case.
using System.Text.Json.Serialization;

namespace DynamoKv.Web.Api.Faults;

/// <summary>An active fault.</summary>
internal sealed record FaultInfo(string Id, string Description, double? ExpiresAt);

/// <summary>The list of active faults.</summary>
internal sealed record FaultsAnswer(IReadOnlyList<FaultInfo> Faults, double Timestamp);

/// <summary>The fault that was injected.</summary>
internal sealed record FaultCreatedAnswer(string Id, double? ExpiresAt, string Description)
{
    /// <summary>Lists the names in the fault that the node does not know. Omitted if there are none.</summary>
    [JsonIgnore(Condition = JsonIgnoreCondition.WhenWritingNull)]
    public string? Warning { get; init; }
}

/// <summary>Confirms that a fault was healed.</summary>
internal sealed record FaultHealedAnswer(string Id, string Message);

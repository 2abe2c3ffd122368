using System.Text.Json;
using DynamoKv.Engine.Hosting;
using DynamoKv.Web.Sessions.Serialization;

namespace DynamoKv.Web.Live.Members;

/// <summary>An ordered batch of one member's trace events.</summary>
/// <param name="Missed">The number of earlier events dropped because the subscriber was too slow.</param>
/// <param name="Unknown">The number of events skipped because this version does not know their type.</param>
internal sealed record TraceBatch(IReadOnlyList<TracedStep> Steps, long Missed, long Unknown)
{
    public static ReadOnlyMemory<byte> Serialize(TraceBatch batch) => LiveJson.Serialize(new BatchDto(
        batch.Missed, batch.Unknown, [.. batch.Steps.Select(step => new StepDto(step.At, JsonSerializer.SerializeToElement(step.What, LiveJson.Options)))]));

    /// <summary>Parses a batch, counting and skipping unrecognized events.</summary>
    /// <exception cref="JsonException">The batch itself is malformed.</exception>
    public static TraceBatch Deserialize(ReadOnlyMemory<byte> json)
    {
        var wire = LiveJson.Deserialize<BatchDto>(json);
        var steps = new List<TracedStep>(wire.Steps.Count);
        var unknown = wire.Unknown;
        foreach (var step in wire.Steps)
        {
            if (Deserialize(step.What) is { } what)
            {
                steps.Add(new TracedStep(step.At, what));
            }
            else
            {
                unknown++;
            }
        }

        return new TraceBatch(steps, wire.Missed, unknown);
    }

    private static TraceEvent? Deserialize(JsonElement what)
    {
        try
        {
            return what.Deserialize<TraceEvent>(LiveJson.Options);
        }
        catch (Exception error) when (error is JsonException or NotSupportedException)
        {
            return null; // The event has a type or format from a newer version.
        }
    }

    private sealed record BatchDto(long Missed, long Unknown, IReadOnlyList<StepDto> Steps);

    private sealed record StepDto(Instant At, JsonElement What);
}

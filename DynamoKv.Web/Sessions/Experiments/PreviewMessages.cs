// The request for a run and its result, in a form that can be sent to and from a Web Worker.
using System.Text.Json.Serialization;
using DynamoKv.Engine.Experiments.Sweeps;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Web.Sessions.Experiments;

/// <summary>Everything that affects the result of a run.</summary>
/// <param name="RemovedFaults">The only part of a baseline that its YAML omits.</param>
internal sealed record PreviewRunRequest(string Yaml, FaultPeriod? RemovedFaults, ulong Seed)
{
    public static PreviewRunRequest Create(ScenarioFile cell, ulong seed) =>
        new(ScenarioWriter.Write(cell), cell.RemovedFaults, seed);

    public PreviewSimulation Start(PreviewLimits limits) =>
        new(ScenarioReader.Require(Yaml) with { RemovedFaults = RemovedFaults }, Seed, limits);
}

/// <summary>Either the metrics of a finished run, or the problem that stopped it.</summary>
/// <param name="Events">The number of events that were simulated to get the metrics.</param>
internal sealed record PreviewRunResult(SweepRun? Metrics, long Events, string? Problem = null)
{
    public static PreviewRunResult Failure(string problem) => new(Metrics: null, Events: 0, problem);
}

/// <summary>Serializes runs without reflection, which does not work in the trimmed static site.</summary>
[JsonSourceGenerationOptions(
    GenerationMode = JsonSourceGenerationMode.Metadata,
    DefaultIgnoreCondition = JsonIgnoreCondition.WhenWritingDefault,
    IgnoreReadOnlyProperties = true)]
[JsonSerializable(typeof(PreviewRunRequest))]
[JsonSerializable(typeof(PreviewRunResult))]
[JsonSerializable(typeof(Dictionary<ulong, SweepRun>), TypeInfoPropertyName = "RunsBySeed")]
internal sealed partial class PreviewJson : JsonSerializerContext;

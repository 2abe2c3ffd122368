using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Engine.Hunting.Remedies;

/// <summary>A change to a scenario's configuration that might prevent a failure.</summary>
/// <param name="Name">The change as a noun phrase, such as "strict quorum".</param>
/// <param name="Settings">The change as scenario fields, such as "cluster.quorum.sloppy: false".</param>
/// <param name="Apply">Makes the change in the hunted scenario, or in a failure that was derived from it.</param>
internal sealed record Remedy(string Name, string Settings, Func<ScenarioFile, ScenarioFile> Apply);

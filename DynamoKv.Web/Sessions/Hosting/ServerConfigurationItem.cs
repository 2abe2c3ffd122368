// A human-readable summary of this server's configuration.
namespace DynamoKv.Web.Sessions.Hosting;

/// <summary>One configuration value to display. Never contains a secret.</summary>
/// <param name="Setting">The configuration key, or an empty string if the value is not configurable.</param>
public sealed record ServerConfigurationItem(string Group, string Setting, string Description, string Value);

/// <summary>The server's configuration values, in display order.</summary>
public sealed record ServerConfigurationSummary(IReadOnlyList<ServerConfigurationItem> Items);

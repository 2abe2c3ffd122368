using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Clients;
using DynamoKv.Engine.Simulation.Latencies;
using DynamoKv.Engine.Simulation.Planning;
using DynamoKv.Engine.Simulation.Runtime.DotNetClients;

namespace DynamoKv.Engine.Scenarios;

/// <summary>Describes the settings that change a result even if the scenario file does not mention them.</summary>
internal static class ScenarioAssumptions
{
    public const string FreeFailover =
        "Clients avoid a crashed node at no cost, so a crash does not show a machine or site that goes silent. Use a pause for that.";

    /// <summary>Returns "as real nodes" or "as in the paper", which are the experiment form's words.</summary>
    public static string NameProtocol(ProtocolProfile profile) =>
        profile == ProtocolProfile.Production ? "as real nodes" : "as in the paper";

    /// <summary>Names a cluster's protocol, and counts the features that differ from its profile.</summary>
    public static string NameProtocol(ClusterPart cluster)
    {
        var actual = cluster.Features.ApplyTo(cluster.Profile);
        var name = NameProtocol(cluster.Profile);
        return ProtocolProfile.AllFeatures.Count(feature => actual.Has(feature) != cluster.Profile.Has(feature)) switch
        {
            0 => name,
            1 => $"{name} (1 feature changed)",
            var count => string.Create(CultureInfo.InvariantCulture, $"{name} ({count} features changed)"),
        };
    }

    /// <summary>Returns a sentence such as "Protocol: as real nodes." for a scenario or the cells of a sweep.</summary>
    public static string DescribeProtocol(params IEnumerable<ScenarioFile> cells)
    {
        var names = cells.Select(cell => NameProtocol(cell.Cluster)).Distinct().ToList();
        return names is [var only] ? $"Protocol: {only}." : $"Protocols compared: {string.Join(", ", names)}.";
    }

    /// <summary>Returns a sentence such as "Clients: one attempt per request.", or null if no cell has any.</summary>
    public static string? DescribeClients(params IEnumerable<ScenarioFile> cells)
    {
        var names = cells.Where(cell => cell.Workload is not null).Select(cell => NameClients(cell.Workload!.Retry))
            .Distinct().ToList();
        return names switch
        {
            [] => null,
            [var only] => $"Clients: {only}.",
            _ => $"Clients compared: {string.Join("; ", names)}.",
        };
    }

    /// <summary>Returns a sentence about the default retry timeout, or null if no cell has that timeout.</summary>
    public static string? DescribeRetryTimeout(params IEnumerable<ScenarioFile> cells)
    {
        var retries = cells.Select(cell => cell.Workload?.Retry).ToList();
        var defaults = retries.OfType<ClientRetry>().Where(HasDefaultTimeout).Select(retry => retry.Timeout).Distinct();
        var timeout = string.Join(" or ", defaults.Order().Select(DurationText.Exact));
        return timeout.Length == 0 ? null
            : retries.DistinctBy(retry => retry?.Timeout).Count() == 1
                ? $"Clients time out after {timeout} per attempt (workload.retry.timeout)."
                : $"Where retries are set without a timeout, clients time out after {timeout} per attempt.";
    }

    /// <summary>Returns a sentence about the cost of recovery, or null if no cell has faults or a capacity.</summary>
    public static string? DescribeRecovery(params IReadOnlyCollection<ScenarioFile> cells)
    {
        if (cells.All(cell => cell.Cluster.Service is null))
        {
            return cells.Any(cell => cell.ListActions().Any())
                ? "Recovery is free, because capacity is unlimited (cluster.service)."
                : null;
        }

        var costs = cells.Select(cell => cell.Cluster.Service?.Background).Select(cost =>
            cost is null ? "no time"
            : cost is ConstantLatency ? DurationText.Exact(cost.Median)
            : $"a median of {DurationText.Exact(cost.Median)}");
        return $"Recovery costs a node {string.Join(" or ", costs.Distinct())} per row (cluster.service.background).";
    }

    /// <summary>Returns a sentence about the bandwidth and the size of values, or null if no cell has clients.</summary>
    public static string? DescribeBytes(params IReadOnlyCollection<ScenarioFile> cells)
    {
        var sizes = cells.Select(cell => cell.Workload?.ValueBytes).OfType<int>().Distinct().Order()
            .Select(bytes => bytes == 0 ? "a few bytes" : ByteSizeText.Format(bytes)).ToList();
        var rates = cells.Select(cell => cell.Network.Options.Bandwidth).Distinct().OrderBy(rate => rate ?? long.MaxValue)
            .Select(rate => rate is { } limit ? ByteSizeText.FormatRate(limit) : DefaultedField.Unlimited);
        return sizes.Count == 0
            ? null
            : $"Bandwidth is {string.Join(" or ", rates)} (network.bandwidth), and values have {string.Join(" or ", sizes)}.";
    }

    /// <summary>Returns true if <see cref="FreeFailover"/> affects any of the cells.</summary>
    public static bool AssumesFreeFailover(IEnumerable<ScenarioFile> cells) => cells.Any(cell =>
        cell is { Workload: { Clients: > 0, Retry: null or { FollowsDotNetClient: false } } }
            or { Background: not null }
        && cell.ListActions().Any(action => action is PlannedAction.Crash or PlannedAction.Do { Action: CrashAction }));

    /// <summary>Returns the sentences about the clients, recovery, bytes and the protocol, where they apply.</summary>
    public static ImmutableArray<string> Describe(params IReadOnlyCollection<ScenarioFile> cells)
    {
        string?[] sentences =
        [
            DescribeClients(cells), DescribeRetryTimeout(cells), DescribeRecovery(cells), DescribeBytes(cells),
            DescribeProtocol(cells),
        ];
        return [.. sentences.OfType<string>()];
    }

    private static bool HasDefaultTimeout(ClientRetry retry) => retry.Timeout == DefaultedField.BasicRetry.Timeout
        || (retry.FollowsDotNetClient && retry.Timeout == DotNetClientInstance.Defaults.Timeout);

    private static string NameClients(ClientRetry? retry) => retry switch
    {
        { FollowsDotNetClient: true, Instances: 1 } => "one shared instance of the .NET client",
        { FollowsDotNetClient: true } =>
            string.Create(CultureInfo.InvariantCulture, $"{retry.Instances:N0} instances of the .NET client"),
        { Max: > 0 } => "retries after every timeout, even of writes",
        _ => "one attempt per request",
    };
}

// Options for named clients and their retry policy.
using static DynamoKv.Engine.Simulation.ScenarioValueFormatter;

namespace DynamoKv.Engine.Simulation.Clients;

/// <summary>
/// Configures named clients. Each client runs one operation at a time; queued operations keep their intended start
/// time. Clients remember the context of their last read of each key, and their requests and responses are logged.
/// </summary>
public sealed record ClientOptions
{
    /// <summary>The continuous workload, or null to run only the script.</summary>
    public ClientLoad? Load { get; init; }

    public ImmutableArray<ScriptStep> Script { get; init; } = [];

    /// <summary>The retry policy, or null to wait until a response arrives or the connection breaks.</summary>
    public ClientRetry? Retry { get; init; }

    /// <summary>The default R, W and timeout for operations.</summary>
    public RequestOptions Request { get; init; } = RequestOptions.None;

    public Coordination Coordination { get; init; } = Coordination.ServerDriven;

    /// <summary>True if clients use the current ring instead of the initial one.</summary>
    internal bool FollowsMembership { get; init; }

    /// <summary>The queue limit per client. Excess operations are not sent and count as failed.</summary>
    public int MaxWaiting { get; init; } = 10_000;
}

/// <summary>Retries a failed request on the next node. The outcome of a timed-out attempt stays unknown.</summary>
/// <param name="Max">The number of retries after the first attempt.</param>
public sealed record ClientRetry(int Max, TimeSpan Timeout)
{
    internal const int MaxInstances = 1_000;

    /// <summary>The delay before the first retry, doubled for each further retry. Zero disables backoff.</summary>
    public TimeSpan Backoff { get; init; }

    public TimeSpan LongestBackoff { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>The fraction (0 to 1) of the backoff that is randomized. A value of 1 is full jitter.</summary>
    public double Jitter { get; init; }

    /// <summary>
    /// The retry tokens (0 to 1) that each operation adds to a token bucket shared by all clients. A client stops
    /// retrying when the bucket is empty. A value of 1 disables this limit, leaving only <see cref="Max"/>.
    /// </summary>
    public double Budget { get; init; } = 1;

    /// <summary>The failures to retry. A scenario file has its own default, which is the .NET client.</summary>
    internal RetryPolicyKind Policy { get; init; } = RetryPolicyKind.Timeouts;

    /// <summary>The number of .NET clients, each with its own budget and its own view of the nodes' health.</summary>
    internal int Instances { get; init; } = 1;

    internal bool FollowsDotNetClient => Policy == RetryPolicyKind.DotNetClient;

    /// <summary>Formats the policy, for example "retry: { max: 1, timeout: 250ms, policy: timeouts }".</summary>
    public string ToScenarioLine() =>
        $"retry: {{ max: {FormatNumber(Max)}, timeout: {FormatDuration(Timeout)}"
        + $"{BackoffFields}{BudgetField}{PolicyField}{InstancesField} }}";

    private string PolicyField => $", policy: {(FollowsDotNetClient ? "dotnet_client" : "timeouts")}";

    private string InstancesField => Instances == 1 ? "" : $", instances: {FormatNumber(Instances)}";

    private string BackoffFields => Backoff == TimeSpan.Zero ? ""
        : $", backoff: {FormatDuration(Backoff)}, longest_backoff: {FormatDuration(LongestBackoff)}, jitter: {FormatNumber(Jitter)}";

    private string BudgetField => Budget == 1 ? "" : $", budget: {FormatNumber(Budget)}";
}

using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Clients;
using DynamoKv.Engine.Simulation.Runtime.DotNetClients;
using DynamoKv.Engine.Simulation.Runtime.Nodes;
using static DynamoKv.Engine.Simulation.ScenarioValueFormatter;

namespace DynamoKv.Engine.Scenarios;

/// <summary>A field that has both a basic default and one of the <see cref="ProductionDefaults"/>.</summary>
/// <param name="Basic">The basic default, as YAML text.</param>
/// <param name="Causes">The other fields that decide its production default.</param>
/// <param name="Format">Returns its value as YAML text, or null if the scenario lacks its section.</param>
/// <param name="IsRelevant">Returns true if a scenario has the part that the production default is for.</param>
/// <param name="Reset">Gives it the production default for true, and the basic one for false.</param>
internal sealed record DefaultedField(
    string Path, string Basic, ImmutableArray<string> Causes, Func<ScenarioFile, string?> Format,
    Func<ScenarioFile, bool> IsRelevant, Func<ScenarioFile, bool, ScenarioFile> Reset)
{
    public const string Fixed = "fixed", PerSeed = "per_seed", Free = "free", Unlimited = "unlimited";
    public const string ServiceTime = "cluster.service.time", RetryPolicy = "workload.retry.policy";

    /// <summary>The default of "network.bandwidth" in bytes per second, which is 1 Gbit/s.</summary>
    public const long UsualBandwidth = 125_000_000;

    /// <summary>The most rows that are preloaded by default.</summary>
    public const int MaxDefaultRows = 30_000;

    /// <summary>How many rows a real node copies in the time of one put.</summary>
    private const int RowsPerRequest = 9;

    /// <summary>The basic defaults of "workload.retry".</summary>
    public static ClientRetry BasicRetry { get; } =
        new(1, TimeSpan.FromMilliseconds(250)) { Policy = RetryPolicyKind.DotNetClient };

    // A script or a manual action names keys and nodes, so its outcome depends on where each key is stored.
    public static DefaultedField Placement { get; } = new(
        "workload.keys.placement", Fixed, ["workload.script", "by_hand"],
        file => file.Workload is null ? null : file.IsPlacedPerSeed ? PerSeed : Fixed,
        file => file.Workload is { Clients: > 0 },
        (file, isProduction) => file.WithKeys(keys => keys with
        {
            IsPlacedPerSeed = isProduction && file is { Workload.Script.IsEmpty: true, ManualActions.IsEmpty: true },
        }));

    public static DefaultedField Preload { get; } = new(
        "workload.keys.preload", "false",
        [
            "workload.script", "by_hand", "workload.keys.count", "workload.keys.names", "workload.put",
            "cluster.quorum.n",
        ],
        file => file.Workload is null ? null : file.PreloadsKeys ? "true" : "false",
        file => file.Workload is { Clients: > 0 },
        (file, isProduction) => file.WithKeys(keys => keys with { IsPreloaded = isProduction && SuitsPreload(file) }));

    public static DefaultedField Bandwidth { get; } = new(
        "network.bandwidth", Unlimited, [],
        file => file.Network.Options.Bandwidth is { } rate ? ByteRateText.Format(rate) : Unlimited,
        _ => true,
        (file, isProduction) => file with
        {
            Network = file.Network with
            {
                Options = file.Network.Options with { Bandwidth = isProduction ? UsualBandwidth : null },
            },
        });

    public static DefaultedField RecoveryCost { get; } = new(
        "cluster.service.background", Free, [ServiceTime],
        file => file.Cluster.Service is not { } service ? null
            : service.Background is { } time ? FormatDelay(time)
            : Free,
        file => file.Cluster.Service is not null,
        (file, isProduction) => file.Cluster.Service is not { } service ? file : file with
        {
            Cluster = file.Cluster with
            {
                Service = service with { Background = isProduction ? GetRowTime(service.Time) : null },
            },
        });

    public static DefaultedField Retries { get; } = CreateRetryField(
        "max", retry => FormatNumber(retry.Max), (retry, defaults) => retry with { Max = defaults.Max });

    public static DefaultedField Timeout { get; } = CreateRetryField(
        "timeout", retry => FormatDuration(retry.Timeout),
        (retry, defaults) => retry with { Timeout = defaults.Timeout });

    // The backoff must not exceed its limit, even if a file states only one of the two.
    public static DefaultedField Backoff { get; } = CreateRetryField(
        "backoff", retry => FormatDuration(retry.Backoff),
        (retry, defaults) => retry with { Backoff = new[] { defaults.Backoff, retry.LongestBackoff }.Min() },
        "workload.retry.longest_backoff");

    public static DefaultedField LongestBackoff { get; } = CreateRetryField(
        "longest_backoff", retry => FormatDuration(retry.LongestBackoff),
        (retry, defaults) => retry with
        {
            LongestBackoff = (retry.Backoff <= defaults.LongestBackoff ? defaults : BasicRetry).LongestBackoff,
        },
        "workload.retry.backoff");

    public static ImmutableArray<DefaultedField> All { get; } =
        [Placement, Preload, RecoveryCost, Bandwidth, Retries, Timeout, Backoff, LongestBackoff];

    /// <summary>Returns the default time per copied row, given the time per request.</summary>
    public static Latency GetRowTime(Latency requestTime) => Latency.Constant(requestTime.Median / RowsPerRequest);

    public bool HasProductionDefault(ScenarioFile file) =>
        file.Cluster.Profile == ProtocolProfile.Production && IsRelevant(file);

    /// <summary>Gives the field the default that applies to the scenario.</summary>
    public ScenarioFile SetDefault(ScenarioFile file) => Reset(file, HasProductionDefault(file));

    /// <summary>Returns true if the file omitted the field, and no later change has given it another value.</summary>
    public bool IsImplied(ScenarioFile file) =>
        file.OmittedFields.Contains(Path) && Format(file) == Format(SetDefault(file));

    // A script or a manual action expects to find only what it has written.
    private static bool SuitsPreload(ScenarioFile file) =>
        file is { ManualActions.IsEmpty: true, Workload: { Script.IsEmpty: true, UsesSets: false } work }
        && PreloadedKeys.Fit(work.Keys.Total, file.Cluster.Node.Quorum.N, work.ValueBytes, MaxDefaultRows);

    private static DefaultedField CreateRetryField(
        string name, Func<ClientRetry, string> format, Func<ClientRetry, ClientRetry, ClientRetry> copy,
        params string[] causes) => new(
        $"workload.retry.{name}", format(BasicRetry), [RetryPolicy, .. causes],
        file => file.Workload?.Retry is { } retry ? format(retry) : null,
        file => file.Workload?.Retry is { FollowsDotNetClient: true },
        (file, isProduction) => file.Workload is not { Retry: { } retry } workload ? file : file with
        {
            Workload = workload with { Retry = copy(retry, isProduction ? DotNetClientInstance.Defaults : BasicRetry) },
        });
}

using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation.Clients;

namespace DynamoKv.Web.UI.Experiments.Page.Setup;

/// <summary>Gives retries that the form adds the .NET client's policy. A file's own retries keep theirs.</summary>
internal static class AddedRetries
{
    private const string Section = "workload.retry";
    private const string Budget = $"{Section}.budget";
    private const string Policy = $"{Section}.policy";
    private const string Instances = $"{Section}.instances";

    // Holds the policy while the number of retries is compared.
    private static readonly ClientRetry Placeholder =
        new(0, ScenarioAssumptions.DefaultRetryTimeout) { Policy = RetryPolicyKind.DotNetClient };

    /// <summary>Returns the scenario in which to set or compare a field.</summary>
    public static ScenarioFile Prepare(ScenarioFile file, string path) =>
        IsRetryField(path) && !ComparesRetries(file.Sweep)
        && file.Workload is { Retry: null } workload
            ? file with { Workload = workload with { Retry = Create(path) } }
            : file;

    /// <summary>Replaces the sweep. Ending a comparison of retries removes the timeout that it added.</summary>
    public static ScenarioFile ReplaceSweep(ScenarioFile file, ImmutableArray<SweepAxis> sweep) =>
        ComparesRetries(file.Sweep) && !ComparesRetries(sweep)
        && file.Workload is { } workload && workload.Retry == Placeholder
            ? file with { Sweep = sweep, Workload = workload with { Retry = null } }
            : file with { Sweep = sweep };

    // Without a retry, these fields would have little or no effect.
    private static ClientRetry Create(string path) =>
        Placeholder with { Max = path is Budget or Policy or Instances ? 1 : 0 };

    private static bool ComparesRetries(ImmutableArray<SweepAxis> sweep) => sweep.Any(axis => IsRetryField(axis.Path));

    private static bool IsRetryField(string path) => path.StartsWith(Section, StringComparison.OrdinalIgnoreCase);
}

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

    /// <summary>Returns the scenario in which to set or compare a field.</summary>
    public static ScenarioFile Prepare(ScenarioFile file, string path) =>
        IsRetryField(path) && !ComparesRetries(file.Sweep)
        && file.Workload is { Retry: null } workload
            ? file with { Workload = workload with { Retry = Create(file, path) } }
            : file;

    /// <summary>Replaces the sweep. Ending a comparison of retries removes the timeout that it added.</summary>
    public static ScenarioFile ReplaceSweep(ScenarioFile file, ImmutableArray<SweepAxis> sweep) =>
        ComparesRetries(file.Sweep) && !ComparesRetries(sweep)
        && file.Workload is { } workload && workload.Retry == CreatePlaceholder(file)
            ? file with { Sweep = sweep, Workload = workload with { Retry = null } }
            : file with { Sweep = sweep };

    // Without a retry, these fields would have little or no effect.
    private static ClientRetry Create(ScenarioFile file, string path) =>
        path is Budget or Policy or Instances ? ProductionDefaults.GetRetry(file) : CreatePlaceholder(file);

    // Holds the policy while the number of retries is compared.
    private static ClientRetry CreatePlaceholder(ScenarioFile file) =>
        ProductionDefaults.GetRetry(file) with { Max = 0 };

    private static bool ComparesRetries(ImmutableArray<SweepAxis> sweep) => sweep.Any(axis => IsRetryField(axis.Path));

    private static bool IsRetryField(string path) => path.StartsWith(Section, StringComparison.OrdinalIgnoreCase);
}

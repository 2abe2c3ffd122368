using DynamoKv.Engine.Simulation.Clients;
using DynamoKv.Engine.Simulation.Runtime.Nodes;
using static DynamoKv.Engine.Simulation.ScenarioValueFormatter;

namespace DynamoKv.Engine.Simulation.Runtime.Validation;

/// <summary>Validates the options and script of the named clients before a run starts.</summary>
internal static class ClientOptionsValidator
{
    private const int MaxSteps = 100_000;
    private const int MaxNameLength = 63;
    private const int MaxValueBytes = 1_000_000;
    private const double MaxZipf = 10;

    private static readonly TimeSpan MinBurstPeriod = TimeSpan.FromMilliseconds(1);

    /// <summary>Returns the first invalid setting or, if the settings are valid, the errors in the script.</summary>
    public static IEnumerable<ScenarioError> Validate(ClientOptions clients, NodeTable nodes) =>
        ValidateSettings(clients) is { } problem ? [CreateError(problem)] : ValidateScript(clients.Script, nodes);

    // Errors point to 'workload.script', or to 'workload' if the file has no script.
    private static ScenarioError CreateError(string problem, string? step = null) =>
        new("workload.script", $"clients: {problem}") { Id = step };

    private static string? ValidateSettings(ClientOptions clients) =>
        (clients.MaxWaiting < 1 ? "max_waiting must be at least 1." : null)
        ?? (clients.Retry is { } retry ? ValidateRetry(retry) : null)
        ?? (clients.Load is { } load ? ValidateLoad(load) : null);

    private static string? ValidateRetry(ClientRetry retry) =>
        retry.Max < 0 ? $"retry.max must be 0 or greater, but it is {retry.Max}."
        : retry.Timeout <= TimeSpan.Zero ? "retry.timeout must be greater than zero."
        : retry.Backoff < TimeSpan.Zero || retry.LongestBackoff < retry.Backoff ? "retry.backoff must be between 0 and retry.longest_backoff."
        : ValidationMessages.ValidateFraction(retry.Jitter, "retry jitter") ?? ValidationMessages.ValidateFraction(retry.Budget, "retry budget");

    private static string? ValidateLoad(ClientLoad load)
    {
        if (load.Clients is < 1 or > ClientLoad.MaxClients)
        {
            return $"load.clients must be between 1 and {ClientLoad.MaxClients:N0}, but it is {load.Clients}.";
        }

        if (load is { HasAutoClients: true, Pace: ClientPace.Closed })
        {
            return "'auto' needs an open loop, because the number of clients sets the load of a closed loop. "
                + "Use a rate such as { open: 100/s }, or specify a number of clients.";
        }

        if (load.Stop is { } stop && stop <= load.Start)
        {
            return "load.stop must be later than load.start.";
        }

        if (load.ValueBytes is < 0 or > MaxValueBytes)
        {
            return $"load.value_bytes must be between 0 and {MaxValueBytes:N0}, but it is {load.ValueBytes}.";
        }

        if (!Enum.IsDefined(load.Puts))
        {
            return $"load.put: Unknown value '{load.Puts}'.";
        }

        return ValidatePace(load.Pace)
            ?? ValidateKeys(load.Keys)
            ?? ValidationMessages.ValidateFraction(load.GetShare, "fraction of gets")
            ?? ValidationMessages.ValidateFraction(load.DeleteShare, "fraction of deletes")
            ?? ValidationMessages.ValidateFraction(load.GetShare + load.DeleteShare, "combined fraction of gets and deletes");
    }

    private static string? ValidatePace(ClientPace pace) => pace switch
    {
        ClientPace.Open open when open.PerSecond is > 0 and <= ClientPace.MaxRate => ValidateRateChanges(open),
        ClientPace.Open open => $"load.rate must be greater than 0 and at most {ClientPace.MaxRate} operations per second, "
            + $"but it is {FormatNumber(open.PerSecond)}.",
        ClientPace.Closed { Think: null } => "load.think is missing. Specify a distribution for the think time.",
        ClientPace.Closed => null,
        _ => "load.rate is missing. Specify 'open' for a fixed request rate, or 'closed' for clients that wait for each response.",
    };

    private static string? ValidateRateChanges(ClientPace.Open pace)
    {
        var before = TimeSpan.Zero;
        foreach (var change in pace.Changes)
        {
            if (change.At < before || change.Over < TimeSpan.Zero)
            {
                return $"load.rate.changes: The rate change at {FormatDuration(change.At)} starts before the previous change ends.";
            }

            if (change.To is not (>= 0 and <= ClientPace.MaxRate))
            {
                return $"load.rate.changes: The rate must be between 0 and {ClientPace.MaxRate} operations per second, but it is {FormatNumber(change.To)}.";
            }

            before = change.At + change.Over;
        }

        return pace.Bursts is not { } bursts ? null
            : bursts.For <= TimeSpan.Zero || bursts.For >= bursts.Every ? "load.rate.bursts: 'for' must be greater than zero and less than 'every'."
            : bursts.Every < MinBurstPeriod
                ? $"load.rate.bursts: 'every' must be at least {FormatDuration(MinBurstPeriod)}, but it is {FormatDuration(bursts.Every)}."
            : bursts.To is > 0 and <= ClientPace.MaxRate ? null
            : $"load.rate.bursts: The rate must be greater than 0 and at most {ClientPace.MaxRate} operations per second, but it is {FormatNumber(bursts.To)}.";
    }

    private static string? ValidateKeys(KeyChoice keys) =>
        keys is null || keys.Keys.IsDefaultOrEmpty ? "load.keys must contain at least one key."
        : keys.Keys.Length > KeyChoice.MaxKeys ? $"load.keys has {keys.Keys.Length:N0} keys. The maximum is {KeyChoice.MaxKeys:N0}."
        : keys.Zipf is >= 0 and <= MaxZipf ? null
        : $"load.keys: The Zipf exponent must be between 0 and {MaxZipf}, but it is {FormatNumber(keys.Zipf)}.";

    private static IEnumerable<ScenarioError> ValidateScript(ImmutableArray<ScriptStep> script, NodeTable nodes)
    {
        if (script.Length > MaxSteps)
        {
            return [CreateError($"The script has {script.Length:N0} steps. The maximum is {MaxSteps:N0}.")];
        }

        var stepIds = new HashSet<string>(StringComparer.Ordinal);
        // Run this pass first, because it collects the step IDs that later checks need.
        ScenarioError[] nameErrors = [.. script.Select(step => ValidateStepNames(step, stepIds)).OfType<ScenarioError>()];
        var others = script.Select(step => (step.Id, Problem: ValidateStep(step, stepIds, nodes)));
        return nameErrors.Concat(others.Where(step => step.Problem is not null).Select(step => CreateError($"script: step {step.Id}: {step.Problem}", step.Id)));
    }

    private static ScenarioError? ValidateStepNames(ScriptStep step, HashSet<string> stepIds) =>
        !IsValidName(step.Id) || !IsValidName(step.Client)
            ? CreateError($"script: The step ID ('{step.Id}') and the client name ('{step.Client}') must each be 1 to {MaxNameLength} characters long.", step.Id)
        : !stepIds.Add(step.Id) ? CreateError($"script: More than one step has the ID '{step.Id}'. Step IDs must be unique.", step.Id)
        : null;

    private static string? ValidateStep(ScriptStep step, HashSet<string> stepIds, NodeTable nodes) =>
        (step.Via is { } via && !nodes.Contains(via) ? ValidationMessages.FormatUnknownNode(via, nodes.ToString()) : null)
        ?? ValidateStart(step, stepIds)
        ?? (GetContext(step.Ask) is ScriptContext.OfStep of && !stepIds.Contains(of.Step) ? $"'context' refers to step '{of.Step}', which does not exist." : null)
        ?? (step.Ask is ScriptOperation.Add add && (add.Element.Length == 0 || add.Element.Any(char.IsWhiteSpace))
            ? "A set element must not be empty or contain whitespace."
            : null);

    private static string? ValidateStart(ScriptStep step, HashSet<string> stepIds) => step.Start switch
    {
        ScriptStart.At at when at.Time.Microseconds < 0 => "The step is scheduled before the start of the run.",
        ScriptStart.After after when after.Step == step.Id => "A step cannot wait for itself.",
        ScriptStart.After after when !stepIds.Contains(after.Step) => $"'after' refers to step '{after.Step}', which does not exist.",
        ScriptStart.After after when after.Delay < TimeSpan.Zero => "The delay cannot be negative.",
        ScriptStart.At or ScriptStart.After => null,
        _ => "The step has no start time. Specify 'at' or 'after'.",
    };

    private static ScriptContext? GetContext(ScriptOperation operation) => operation switch
    {
        ScriptOperation.Put put => put.Context,
        ScriptOperation.Delete delete => delete.Context,
        _ => null,
    };

    private static bool IsValidName(string name) => !string.IsNullOrWhiteSpace(name) && name.Length <= MaxNameLength;
}

// Defines a client script step and its start condition.
using static DynamoKv.Engine.Simulation.ScenarioValueFormatter;

namespace DynamoKv.Engine.Simulation.Clients;

/// <summary>A scripted client operation that runs at most once, at a fixed time or after another step.</summary>
/// <param name="Client">The name of a workload client or of an additional client.</param>
public sealed record ScriptStep(string Id, string Client, ScriptStart Start, ScriptOperation Ask)
{
    /// <summary>R, W and the timeout for this step, or null to use the defaults.</summary>
    public RequestOptions? Options { get; init; }

    /// <summary>The first node to contact, or null to pick a random node.</summary>
    public NodeId? Via { get; init; }

    /// <summary>Formats the step, for example "{ at: 10s, id: w1, client: c1, get: { key: milk } }".</summary>
    public string ToScenarioLine()
    {
        List<string> fields = [Start.ScenarioFields, $"id: {FormatString(Id)}", $"client: {FormatString(Client)}"];
        if (Via is { } via)
        {
            fields.Add($"via: {FormatString(via.Value)}");
        }

        fields.Add(Ask.FormatScenarioFields(Options ?? RequestOptions.None));
        return $"{{ {string.Join(", ", fields)} }}";
    }
}

/// <summary>Specifies when a script step starts. All subtypes are defined here.</summary>
public closed record ScriptStart
{
    internal abstract string ScenarioFields { get; }

    public sealed record At(Instant Time) : ScriptStart
    {
        internal override string ScenarioFields => $"at: {FormatDuration(Time.SinceStart)}";
    }

    /// <summary>Starts the step a given delay after another step ends with the given outcome.</summary>
    public sealed record After(string Step, StepEnd End, TimeSpan Delay) : ScriptStart
    {
        /// <summary>The awaited step and outcome, such as "w1.ok".</summary>
        internal string AwaitedOutcome => $"{Step}.{OutcomeKeyword}";

        internal override string ScenarioFields => $"after: {AwaitedOutcome}" + (Delay == TimeSpan.Zero ? "" : $", delay: {FormatDuration(Delay)}");

        private string OutcomeKeyword => End switch
        {
            StepEnd.Ok => "ok",
            StepEnd.Fail => "fail",
            StepEnd.Done => "done",
            _ => throw new InvalidOperationException($"Unknown step outcome '{End}'."),
        };
    }
}

/// <summary>The outcome of a script step that another step can wait for.</summary>
public enum StepEnd
{
    Ok,

    /// <summary>The operation failed, or its outcome is unknown.</summary>
    Fail,

    /// <summary>The operation ended with any outcome.</summary>
    Done,
}

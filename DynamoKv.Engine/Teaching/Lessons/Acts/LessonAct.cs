using DynamoKv.Engine.Simulation;

namespace DynamoKv.Engine.Lessons.Acts;

/// <summary>A scripted lesson action that shows an outcome, solves a task or reproduces a mistake.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public closed record LessonAct
{
    /// <summary>The client name that represents the student.</summary>
    public const string Student = "you";

    /// <summary>A one-line description of the action, for handouts.</summary>
    public abstract string Words { get; }

    /// <summary>Sends a client request and waits for the response. Causal contexts are tracked per client.</summary>
    public sealed record Ask(string Client, OperationKind Kind, Key Key) : LessonAct
    {
        /// <summary>The node that receives the request, or null for the first available node.</summary>
        public NodeId? Via { get; init; }

        public string Value { get; init; } = "";

        /// <summary>True if the put or delete includes the client's latest context for the key.</summary>
        public bool HasContext { get; init; } = true;

        public RequestOptions Options { get; init; } = RequestOptions.None;

        /// <inheritdoc/>
        public override string Words => Kind switch
        {
            OperationKind.Get => $"get({Key}){DescriptionSuffix}",
            OperationKind.Put => $"put({Key}, {(HasContext ? "context" : "no context")}, {Value}){DescriptionSuffix}",
            _ => $"delete({Key}){DescriptionSuffix}",
        };

        private string DescriptionSuffix => (Options.Read is { } r ? $" with R = {r}" : "") + (Options.Write is { } w ? $" with W = {w}" : "") + (Via is { } node ? $" at {node}" : "")
            + (Client == Student ? "" : $" as {Client}");

        /// <summary>Builds the request, given the client's latest context for the key, if any.</summary>
        public ClientRequest ToRequest(OperationId operation, CausalContext? known) => Kind switch
        {
            OperationKind.Get => new ClientRequest.Get(operation, Key, Options),
            OperationKind.Put => new ClientRequest.Put(operation, Key, Options, WriteContent.Text(Value), HasContext ? known : null, OnlyIfAbsent: false),
            _ => new ClientRequest.Delete(operation, Key, Options, HasContext ? known : null),
        };
    }

    public sealed record Act(ScenarioAction Action) : LessonAct
    {
        /// <inheritdoc/>
        public override string Words => Action.ToScenarioLine();
    }

    public sealed record Wait(TimeSpan Time) : LessonAct
    {
        /// <inheritdoc/>
        public override string Words => $"wait: {ScenarioValueFormatter.FormatDuration(Time)}";
    }
}

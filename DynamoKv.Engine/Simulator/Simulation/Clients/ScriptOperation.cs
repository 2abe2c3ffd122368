// Defines the operations that a script step can perform and the causal contexts it can use.

namespace DynamoKv.Engine.Simulation.Clients;

/// <summary>The operation that a script step performs. All subtypes are defined here.</summary>
public closed record ScriptOperation(Key Key)
{
    internal abstract string FormatScenarioFields(RequestOptions options);

    /// <summary>Reads the key. The client remembers the returned context.</summary>
    public sealed record Get(Key Key) : ScriptOperation(Key)
    {
        internal override string FormatScenarioFields(RequestOptions options) => FormatOperation("get", [], options);
    }

    /// <summary>Writes a value to the key.</summary>
    /// <param name="OnlyIfAbsent">
    /// True to write only if a quorum read finds no value. Cannot be combined with a context.
    /// </param>
    public sealed record Put(Key Key, WriteContent Content, ScriptContext Context, bool OnlyIfAbsent = false) : ScriptOperation(Key)
    {
        /// <summary>True to read the key first and write with that read's context. Used only by workloads.</summary>
        public bool IsAfterRead { get; init; }

        internal override string FormatScenarioFields(RequestOptions options) => FormatOperation(
            "put",
            [
                .. RequestAction.FormatContentFields(Content),
                OnlyIfAbsent ? "only_if_absent: true" : Context.ScenarioFields,
            ],
            options);
    }

    /// <summary>Deletes the versions in the context, or all stored versions if the context is omitted.</summary>
    public sealed record Delete(Key Key, ScriptContext Context) : ScriptOperation(Key)
    {
        internal override string FormatScenarioFields(RequestOptions options) => FormatOperation("delete", [Context.ScenarioFields], options);
    }

    /// <summary>Adds an element to a set with a read-modify-write cycle.</summary>
    /// <param name="Element">Printable text without spaces.</param>
    public sealed record Add(Key Key, string Element) : ScriptOperation(Key)
    {
        internal override string FormatScenarioFields(RequestOptions options) =>
            FormatOperation("put", [$"value: {ScenarioValueFormatter.FormatString(Element)}", "modify: add_to_set"], options);
    }

    private string FormatOperation(string keyword, string[] fields, RequestOptions options)
    {
        string[] all = [$"key: {ScenarioValueFormatter.FormatString(Key.Text)}", .. fields, .. RequestAction.FormatOptionFields(options)];
        return $"{keyword}: {{ {string.Join(", ", all)} }}";
    }
}

/// <summary>Specifies the causal context for a script step's write. All subtypes are defined here.</summary>
public closed record ScriptContext
{
    internal abstract string ScenarioFields { get; }

    public sealed record None : ScriptContext
    {
        internal override string ScenarioFields => "context: none";
    }

    /// <summary>Uses the context of the client's last read of the key, if there was one.</summary>
    public sealed record LastRead : ScriptContext
    {
        internal override string ScenarioFields => "context: last_read";
    }

    /// <summary>Uses the context from another step's response, if there is one.</summary>
    public sealed record OfStep(string Step) : ScriptContext
    {
        internal override string ScenarioFields => $"context: {ScenarioValueFormatter.FormatString($"{Step}.context")}";
    }
}

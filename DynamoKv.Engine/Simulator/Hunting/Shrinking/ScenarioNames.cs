using System.Text.RegularExpressions;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Assertions;
using DynamoKv.Engine.Simulation.Clients;
using DynamoKv.Engine.Simulation.Planning;

namespace DynamoKv.Engine.Hunting.Shrinking;

/// <summary>Gives short names to steps and faults, and to the clients and values that a workload generated.</summary>
internal static partial class ScenarioNames
{
    private static readonly string[] ClientNames = ["ann", "bob", "cem", "dan", "eva", "fay"];

    /// <summary>The renamings. Each is tested separately, because names seed random choices and break ties.</summary>
    public static ImmutableArray<Func<ScenarioFile, ScenarioFile>> Renamings { get; } =
        [SortNodes, RenameFaults, RenameSteps, RenameClients, RenameValues];

    private static ScenarioFile SortNodes(ScenarioFile file) => file with
    {
        Faults =
        [
            .. file.Faults.Select(fault => FaultSelectors.Map(fault, selector =>
                FaultSelectors.GetNames(selector) is { Length: > 1 } nodes
                    ? NodeSelector.Named(nodes.Sort())
                    : selector)),
        ],
    };

    private static ScenarioFile RenameFaults(ScenarioFile file)
    {
        var asserted = (file.Assertions[0] as Assertion.Recovered)?.Fault;
        var ordered = file.Faults.OrderBy(fault => fault.EarliestStart);
        return file with
        {
            Faults = [.. ordered.Select((fault, i) => fault.Id == asserted ? fault : fault with { Id = $"f{i + 1}" })],
        };
    }

    private static ScenarioFile RenameSteps(ScenarioFile file)
    {
        var ids = ScriptEditor.GetScript(file)
            .GroupBy(step => step.Ask switch { ScriptOperation.Get => "r", ScriptOperation.Delete => "d", _ => "w" })
            .SelectMany(steps => steps.Select((step, index) => (Old: step.Id, New: $"{steps.Key}{index + 1}")))
            .ToDictionary();
        return ScriptEditor.MapSteps(file, step => step with
        {
            Id = ids[step.Id],
            Start = step.Start is ScriptStart.After after ? after with { Step = ids[after.Step] } : step.Start,
            Ask = (step.Ask, ScriptEditor.GetContextStep(step)) switch
            {
                (ScriptOperation.Put put, { } source) => put with { Context = new ScriptContext.OfStep(ids[source]) },
                (ScriptOperation.Delete delete, { } source) =>
                    delete with { Context = new ScriptContext.OfStep(ids[source]) },
                _ => step.Ask,
            },
        });
    }

    private static ScenarioFile RenameClients(ScenarioFile file)
    {
        string[] clients = [.. ScriptEditor.GetScript(file).Select(step => step.Client).Distinct()];
        if (file.Workload is not { Clients: 0 } || !clients.All(GeneratedClient().IsMatch))
        {
            return file;
        }

        var names = clients
            .Select((client, i) => (client, clients.Length <= ClientNames.Length ? ClientNames[i] : $"c{i + 1}"))
            .ToDictionary();
        return ScriptEditor.MapSteps(file, step => step with { Client = names[step.Client] }) with
        {
            Faults = [.. file.Faults.Select(fault => FaultSelectors.Map(fault, Rename))],
        };

        NodeSelector Rename(NodeSelector selector) => selector is NodeSelector.Clients cut
            ? new NodeSelector.Clients([.. cut.Names.Select(name => names.GetValueOrDefault(name, name))])
            : selector;
    }

    private static ScenarioFile RenameValues(ScenarioFile file)
    {
        var names = new Dictionary<string, string>();
        return ScriptEditor.MapSteps(file, step => step.Ask switch
        {
            ScriptOperation.Add add when GeneratedValue().IsMatch(add.Element) =>
                step with { Ask = add with { Element = Rename(add.Element) } },
            ScriptOperation.Put put when Encoding.UTF8.GetString(put.Content.Value.Span) is var value
                && GeneratedValue().IsMatch(value) => step with
                {
                    Ask = put with { Content = put.Content with { Value = Encoding.UTF8.GetBytes(Rename(value)) } },
                },
            _ => step,
        });

        string Rename(string value) =>
            names.TryGetValue(value, out var name) ? name : names[value] = $"v{names.Count + 1}";
    }

    [GeneratedRegex("^c[0-9]+$")]
    private static partial Regex GeneratedClient();

    [GeneratedRegex(@"^(c[0-9]+-[0-9]+\.*|v[0-9]+)$")]
    private static partial Regex GeneratedValue();
}

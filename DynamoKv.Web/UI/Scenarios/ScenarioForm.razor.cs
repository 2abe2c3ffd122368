using System.Text.RegularExpressions;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Sessions.Library;

namespace DynamoKv.Web.UI.Scenarios;

/// <summary>A form for common scenario settings. Invalid input shows an error and changes nothing.</summary>
public sealed partial class ScenarioForm
{
    private string? _error;

    [Parameter, EditorRequired]
    public ScenarioDraft Draft { get; set; } = null!;

    [Parameter]
    public EventCallback Changed { get; set; }

    private static (string Name, string Hint, int Value, Func<Quorum, int, Quorum> Set)[] GetQuorumFields(ScenarioFile file) =>
    [
        ("N", EditorText.CountN, file.Cluster.Node.Quorum.N, (quorum, count) => quorum with { N = count }),
        ("R", EditorText.CountR, file.Cluster.Node.Quorum.R, (quorum, count) => quorum with { R = count }),
        ("W", EditorText.CountW, file.Cluster.Node.Quorum.W, (quorum, count) => quorum with { W = count }),
    ];

    private static string FormatNumber(IFormattable number) => number.ToString(null, CultureInfo.InvariantCulture);

    /// <summary>Matches a node count such as "12" or "1,000", as opposed to a list of node names.</summary>
    [GeneratedRegex(@"^\s*\d+(,\d{3})*\s*$", RegexOptions.CultureInvariant)]
    private static partial Regex NodeCountPattern();

    private static string CollapseWhitespace(string text) => string.Join(' ', text.Split((char[]?)null, StringSplitOptions.RemoveEmptyEntries));

    private void ApplyEdit(Func<ScenarioFile, ScenarioFile> change)
    {
        _error = null;
        Draft.ApplyFormEdit(change);
        Changed.InvokeAsync();
    }

    private void EditNodeOptions(Func<NodeOptions, NodeOptions> change) =>
        ApplyEdit(file => file with { Cluster = file.Cluster with { Node = change(file.Cluster.Node) } });

    private void SetName(string? text)
    {
        var name = (text ?? "").Trim();
        if (TextTemplate.ValidateLength(name, SavedScenarioStore.MaxNameLength) is { } problem)
        {
            _error = problem;
        }
        else
        {
            ApplyEdit(file => file with { Name = name });
        }
    }

    private void SetSummary(string? text) => ApplyEdit(file => file with { Summary = CollapseWhitespace(text ?? "") });

    private void SetSeed(string? text)
    {
        if (ulong.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var seed))
        {
            ApplyEdit(file => file with { Seed = seed });
        }
        else
        {
            _error = EditorText.SeedProblem;
        }
    }

    private void SetDuration(string? text)
    {
        var (until, problem) = ScenarioFragments.ConvertDuration(text ?? "");
        if (until is { } time)
        {
            ApplyEdit(file => file with { Until = time });
        }
        else
        {
            _error = problem;
        }
    }

    /// <summary>Returns the node names, or only the count for a large cluster that uses the default names.</summary>
    private static string FormatNodes(ScenarioFile file) =>
        file.Cluster.Nodes is { Length: > 26 } many && many.SequenceEqual(ClusterPart.Named(many.Length)) ? TextTemplate.Format("{0}", many.Length) : string.Join(", ", file.Cluster.Nodes);

    private void SetNodes(string? text)
    {
        text ??= "";
        if (NodeCountPattern().IsMatch(text))
        {
            var isCount = int.TryParse(text, NumberStyles.Integer | NumberStyles.AllowThousands, CultureInfo.InvariantCulture, out var count);
            if (isCount && count is > 0 and <= ClusterPart.MaxNodes)
            {
                ApplyEdit(file => file with { Cluster = file.Cluster with { Nodes = ClusterPart.Named(count) } });
            }
            else
            {
                _error = EditorText.NodesProblem;
            }

            return;
        }

        var names = text.Split([',', ' '], StringSplitOptions.RemoveEmptyEntries);
        if (names.Length == 0 || names.Distinct().Count() < names.Length || !Array.TrueForAll(names, name => NodeId.TryParse(name, out _)))
        {
            _error = EditorText.NodesProblem;
        }
        else
        {
            ApplyEdit(file => file with { Cluster = file.Cluster with { Nodes = [.. names.Select(name => new NodeId(name))] } });
        }
    }

    private void SetQuorumValue(string? text, Func<Quorum, int, Quorum> set)
    {
        if (int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var count) && count is > 0 and <= Quorum.MaxReplicas)
        {
            EditNodeOptions(node => node with { Quorum = set(node.Quorum, count) });
        }
        else
        {
            _error = TextTemplate.Format(EditorText.CountProblem, Quorum.MaxReplicas);
        }
    }

    private void SetHintedHandoff(bool isEnabled) => EditNodeOptions(node => node with { Handoff = isEnabled ? new HandoffOptions() : null });

    private void SetSloppyQuorum(bool isSloppy) => EditNodeOptions(node => node with { Handoff = node.Handoff is { } hints ? hints with { IsSloppy = isSloppy } : null });

    private string? SetFault(int index, string line)
    {
        var (fault, problem) = ScenarioFragments.ParseFault(Draft.FormModel!, line);
        if (fault is not null)
        {
            ApplyEdit(file => file with { Faults = file.Faults.SetItem(index, fault) });
        }

        return problem;
    }

    private void AddFault(string keyword)
    {
        var (fault, problem) = ScenarioFragments.ParseFault(Draft.FormModel!, ScenarioEntryTemplates.CreateFault(Draft.FormModel!, keyword));
        _error = problem;
        if (fault is not null)
        {
            ApplyEdit(file => file with { Faults = file.Faults.Add(fault) });
        }
    }

    private string? SetAssertion(int index, string line)
    {
        var (assertion, problem) = ScenarioFragments.ParseAssertion(Draft.FormModel!, line);
        if (assertion is not null)
        {
            ApplyEdit(file => file with { Assertions = file.Assertions.SetItem(index, assertion) });
        }

        return problem;
    }

    private void AddAssertion(string keyword)
    {
        var (assertion, problem) = ScenarioFragments.ParseAssertion(Draft.FormModel!, ScenarioEntryTemplates.CreateAssertion(Draft.FormModel!, keyword));
        _error = problem;
        if (assertion is not null)
        {
            ApplyEdit(file => file with { Assertions = file.Assertions.Add(assertion) });
        }
    }
}

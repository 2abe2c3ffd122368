namespace DynamoKv.Web.Sessions.Monitoring;

/// <summary>The parts of the description of a node's health.</summary>
/// <param name="State">A clause without a period, such as "a is up (2 keys)".</param>
/// <param name="Problems">Predicates whose subject is the node, such as "cannot reach b".</param>
/// <param name="Warnings">Complete sentences.</param>
internal sealed record NodeFindings(string State, IReadOnlyList<string> Problems, IReadOnlyList<string> Warnings)
{
    public string ToParagraph() =>
        string.Join(' ', Problems.Select(problem => $"It {problem}.").Prepend($"{State}.").Concat(Warnings));
}

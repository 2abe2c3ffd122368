namespace DynamoKv.Engine.Checking.Histories.Registers;

/// <summary>
/// Each key is a linearizable register (Herlihy and Wing 1990): there is one order of its operations, each within its
/// interval, in which every read shows the last write before it. Two siblings at once are no register's answer.
/// </summary>
public sealed class LinearizableRegister : HistoryChecker
{
    /// <summary>The key that is judged; null: each key by itself.</summary>
    public Key? Key { get; init; }

    /// <summary>
    /// How many steps the search may take for each key; then the verdict is unknown. A step takes some tens of
    /// nanoseconds.
    /// </summary>
    public long MaxSteps { get; init; } = 2_000_000;

    /// <summary>At least so many steps for each operation of a key: a long history takes more than a short one.</summary>
    public long StepsAnOperation { get; init; }

    /// <inheritdoc/>
    public override string Name => "linearizable";

    private protected override CheckerFindings Judge(History history)
    {
        var judged = new CheckerFindings();
        long operations = 0, keys = 0;
        foreach (var key in history.OfKey(Key).Registers)
        {
            var register = new RegisterHistory(key);
            var most = Math.Max(MaxSteps, StepsAnOperation * register.Operations.Length);
            var search = new CulpritSearch(register.Operations, new SearchBudget(most));
            search.Run();
            (operations, keys) = (operations + register.Operations.Length, keys + 1);
            judged.Findings.AddRange(register.Impossible.Concat(search.Culprits).Select(read => new Finding(read)));
            if (search.IsOutOfBudget)
            {
                judged.Doubt ??= Phrase.Text(
                    $"The linearizability search on '{key.Key}' stopped after {Phrase.Count(most, "step", "steps")} because too many operations overlap.");
            }
        }

        judged.Summary = $"The history of {Phrase.Count(operations, "operation", "operations")} on {Phrase.Count(keys, "key", "keys")} "
            + "is linearizable.";
        return judged;
    }

    private protected override Explanation Explain(History history, Finding finding) =>
        RegisterExplanation.Explain(history, finding.Culprit);
}

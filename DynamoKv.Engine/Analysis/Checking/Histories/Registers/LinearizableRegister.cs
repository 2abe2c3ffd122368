using static DynamoKv.Engine.Texts.NumberText;
using static System.FormattableString;

namespace DynamoKv.Engine.Checking.Histories.Registers;

/// <summary>
/// Checks that each key is a linearizable register (Herlihy and Wing 1990): its operations have a total order,
/// consistent with real time, in which every read returns the latest write. A read that returns siblings is a
/// violation.
/// </summary>
public sealed class LinearizableRegister : HistoryChecker
{
    /// <summary>The key to check, or null to check each key separately.</summary>
    public Key? Key { get; init; }

    /// <summary>The maximum search steps per key before giving up. A step takes tens of nanoseconds.</summary>
    public long MaxSteps { get; init; } = 2_000_000;

    /// <summary>The steps allowed per operation, so long histories can exceed <see cref="MaxSteps"/>.</summary>
    public long StepsPerOperation { get; init; }

    /// <inheritdoc/>
    public override string Name => "linearizable";

    private protected override CheckerFindings FindViolations(History history)
    {
        var result = new CheckerFindings();
        long operations = 0, keys = 0;
        foreach (var key in history.OfKey(Key).Registers)
        {
            var register = new RegisterHistory(key);
            var stepLimit = Math.Max(MaxSteps, StepsPerOperation * register.Operations.Length);
            var search = new LinearizabilityViolationSearch(register.Operations, new SearchBudget(stepLimit));
            search.Run();
            (operations, keys) = (operations + register.Operations.Length, keys + 1);
            result.Findings.AddRange(register.ImpossibleReads.Concat(search.OffendingOperations).Select(read => new Finding(read)));
            if (search.IsOutOfBudget)
            {
                result.InconclusiveReason ??= Invariant(
                    $"The linearizability search on '{key.Key}' stopped after {FormatCount(stepLimit, "step", "steps")} because too many operations overlap.");
            }
        }

        result.Summary = $"The history of {FormatCount(operations, "operation", "operations")} on {FormatCount(keys, "key", "keys")} "
            + "is linearizable.";
        return result;
    }

    private protected override Explanation ExplainViolation(History history, Finding finding) =>
        RegisterViolationExplainer.Explain(history, finding.Culprit);
}

using static DynamoKv.Engine.Texts.NumberText;

namespace DynamoKv.Engine.Checking.Histories.Registers;

/// <summary>
/// Checks linearizability with the zone algorithm, as an independent cross-check of <see cref="LinearizableRegister"/>.
/// It requires unique values and cannot determine which of several deletes an empty read observed.
/// </summary>
internal sealed class ZonedRegister : HistoryChecker
{
    private const int MaxOffendingOperations = 64;

    /// <summary>The key to check, or null to check each key separately.</summary>
    public Key? Key { get; init; }

    /// <inheritdoc/>
    public override string Name => "linearizable by zones";

    private protected override CheckerFindings FindViolations(History history)
    {
        var result = new CheckerFindings();
        long operationCount = 0;
        foreach (var key in history.OfKey(Key).Registers)
        {
            var register = new RegisterHistory(key);
            result.Findings.AddRange(register.ImpossibleReads.Select(read => new Finding(read)));
            if (register.HasUniqueValues)
            {
                AddOffendingOperations(result, [.. register.Operations]);
            }
            else
            {
                result.InconclusiveReason ??= $"Two writes to '{key.Key}' are indistinguishable. The zone-based linearizability check requires every write to have a unique value.";
            }

            if (!new TiedSuccessors(register.Operations, _ => true).IsEmpty)
            {
                result.InconclusiveReason ??= $"The clock cannot tell some of one client's operations on '{key.Key}' "
                    + "apart, and zones cannot express their order. Use the search-based linearizability check.";
            }

            operationCount += register.Operations.Length;
        }

        result.Summary = $"The zone-based linearizability check found no conflicts in {FormatCount(operationCount, "operation", "operations")}.";
        return result;
    }

    private protected override Explanation ExplainViolation(History history, Finding finding) =>
        RegisterViolationExplainer.Explain(history, finding.Culprit);

    // Two writes alone never conflict, so every conflict involves at least one read.
    private static void AddOffendingOperations(CheckerFindings result, List<RegisterOperation> operations)
    {
        for (var found = 0; ZoneCriterion.FindFirstConflict(operations) is { } zones; found++)
        {
            var reads = operations.Where(operation => !operation.IsWrite);
            var boundaryReads = reads.Where(operation => IsZoneBoundary(operation, zones.Left) || IsZoneBoundary(operation, zones.Right));
            RegisterOperation[] culprits = found >= MaxOffendingOperations ? [.. reads]
                : [boundaryReads.MaxBy(operation => operation.Start.ClockTime)];
            foreach (var culprit in culprits)
            {
                operations.Remove(culprit);
                result.Findings.Add(new Finding(culprit.Row));
            }
        }
    }

    private static bool IsZoneBoundary(in RegisterOperation operation, in ValueZone zone) =>
        operation.Value == zone.Value
        && (operation.End.ClockTime == zone.EarliestEnd || operation.Start.ClockTime == zone.LatestStart);
}

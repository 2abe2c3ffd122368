namespace DynamoKv.Engine.Testing.Search;

/// <summary>Says in one line per test what the hunt of a program has covered.</summary>
internal static class SuiteSummary
{
    public const int MaxLines = 20;

    /// <summary>A large suite has lines only for the tests with the weakest results, and one for the others.</summary>
    /// <param name="hasFaults">False if the hunt tried only orders.</param>
    public static List<string> Describe(IReadOnlyCollection<WorldSearch> tests, bool hasFaults)
    {
        if (tests.Count <= MaxLines)
        {
            return [.. tests.Select(test => DescribeTest(test, hasFaults))];
        }

        var sorted = tests.OrderBy(test => !LacksOrders(test)).ThenBy(test => test.Coverage.FaultCount).ToArray();
        var (listed, others) = (sorted[..(MaxLines - 1)], sorted[(MaxLines - 1)..]);
        var faults = DescribeFaults(others.Sum(test => test.Coverage.FaultCount));
        var (complete, incomplete) = (others.Count(test => test.Orders.HasTriedAll), others.Count(LacksOrders));
        return
        [
            .. listed.Select(test => DescribeTest(test, hasFaults)),
            $"{CountedNoun.Format(others.Length, "more test")}: {faults}, {CountedNoun.Format(complete, "test")} with "
                + $"every order, {CountedNoun.Format(incomplete, "test")} that may lack orders",
        ];
    }

    private static bool LacksOrders(WorldSearch test) =>
        test.Orders is { HasSeveralUsers: true, HasTriedAll: false } or { Gaps.Count: > 0 };

    private static string DescribeFaults(long count) => count == 0 ? "no faults" : CountedNoun.Format(count, "fault");

    private static string DescribeTest(WorldSearch test, bool hasFaults)
    {
        var count = CountedNoun.Format(test.Orders.Count, "order") + (hasFaults ? " without faults" : "");
        var orders = test.Orders switch
        {
            { HasSeveralUsers: false, Gaps.Count: 0 } => "1 order (fewer than two named users)",
            { HasTriedAll: true } => $"all {count}",
            { HasUntried: true } => $"{count} (not all)",
            _ => $"{count} (perhaps not all)",
        };
        return $"{(test.Plain.Test is { } name ? $"Test '{name}'" : "The program")}: "
            + $"{CountedNoun.Format(test.Coverage.Runs, "run")}, {DescribeFaults(test.Coverage.FaultCount)}, {orders}"
            + (test.Orders.Gaps.Count == 0
                ? ""
                : $". {string.Join(' ', test.Orders.Gaps.Select(gap => gap.Describe()))}");
    }
}

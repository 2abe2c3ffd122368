using DynamoKv.Web.Sessions.Comparisons;

namespace DynamoKv.Web.UI.Experiments.Runs;

/// <summary>
/// Summarizes how clients experienced two runs that diverged internally but returned the same results.
/// </summary>
internal static class ClientComparisonText
{
    /// <summary>Calls the runs indistinguishable only if their entire client histories match.</summary>
    public static string Format(SessionComparison compared)
    {
        var (first, second) = (compared.First, compared.Second);
        var (firstCount, secondCount) = (first.History.Rows.Length, second.History.Rows.Length);
        return compared.ComparableOperationCount switch
        {
            _ when firstCount == 0 && secondCount == 0 => CompareText.ClientsNone,
            _ when firstCount == 0 => TextTemplate.Format(CompareText.ClientsOnlyOne, first.Session.Name, second.Session.Name, secondCount),
            _ when secondCount == 0 => TextTemplate.Format(CompareText.ClientsOnlyOne, second.Session.Name, first.Session.Name, firstCount),
            0 => TextTemplate.Format(CompareText.ClientsDisjoint, first.Session.Name, firstCount, second.Session.Name, secondCount),
            var shared when shared == firstCount && shared == secondCount => CompareText.ClientsSame,
            var shared => TextTemplate.Format(CompareText.ClientsSameSoFar, shared, first.Session.Name, firstCount, second.Session.Name, secondCount),
        };
    }
}

namespace DynamoKv.Engine.RunRecords.Comparing;

/// <summary>The number of runs in which one assertion had each verdict.</summary>
internal readonly record struct VerdictCounts(int Pass, int Fail, int Unknown)
{
    public int Total => Pass + Fail + Unknown;

    public bool IsConclusive => Pass + Fail > 0;

    public static VerdictCounts FromVerdicts(IReadOnlyCollection<VerdictRecord> verdicts)
    {
        var pass = verdicts.Count(verdict => verdict.Outcome == "pass");
        var fail = verdicts.Count(verdict => verdict.Outcome == "fail");
        return new VerdictCounts(pass, fail, verdicts.Count - pass - fail);
    }

    /// <summary>Formats the counts, such as "pass" for one run or "7 pass, 3 fail" for several.</summary>
    public override string ToString()
    {
        var total = Total;
        (int Count, string Name)[] parts = [(Pass, "pass"), (Fail, "fail"), (Unknown, "unknown")];
        return total == 0 ? "not checked" : string.Join(", ", parts.Where(part => part.Count > 0).Select(part =>
            total == 1 ? part.Name : string.Create(CultureInfo.InvariantCulture, $"{part.Count} {part.Name}")));
    }
}

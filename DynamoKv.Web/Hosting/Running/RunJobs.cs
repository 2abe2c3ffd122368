// The runs that a command asks for.
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Web.Hosting.Running;

/// <summary>One run that is asked for.</summary>
internal sealed record RunJob(ScenarioFile File, SweepCell Cell, ulong Seed)
{
    /// <summary>The run among the others of its folder.</summary>
    public (string, string, ulong) Key => (File.Name, Cell.Title, Seed);
}

/// <summary>All runs that scenarios ask for, in the order by which they are parted.</summary>
internal static class RunJobs
{
    private const int MostNamed = 12;

    /// <summary>Each cell with each seed.</summary>
    /// <param name="cell">The only cell that is wanted; null: all.</param>
    public static IEnumerable<RunJob> Of(IEnumerable<ScenarioFile> scenarios, string? cell) =>
        from file in scenarios
        from one in SweepCells.Of(file)
        where cell is null || IsCalled(one, cell)
        from index in Enumerable.Range(0, file.Repeat)
        select new RunJob(file, one, unchecked(file.Seed + (ulong)index));

    /// <summary>Refuses a cell that there is not, and says which there are.</summary>
    /// <exception cref="SettingException">When no scenario has it.</exception>
    public static void RequireCell(IEnumerable<ScenarioFile> scenarios, string? cell)
    {
        if (cell is null)
        {
            return;
        }

        SweepCell[] all = [.. scenarios.SelectMany(file => SweepCells.Of(file)).Where(one => !one.Values.IsEmpty)];
        if (all.Any(one => IsCalled(one, cell)))
        {
            return;
        }

        string[] titles = [.. all.Select(one => one.Title).Take(MostNamed)];
        throw new SettingException(titles.Length == 0
            ? $"Unknown cell '{cell}'. The scenario does not define a sweep."
            : $"Unknown cell '{cell}'. Available cells: "
                + $"{string.Join("; ", titles)}{(all.Length > MostNamed ? "; and others" : "")}.");
    }

    // "r = 1, w = 2", with or without its blanks.
    private static bool IsCalled(SweepCell cell, string name) => Bare(cell.Title) == Bare(name);

    private static string Bare(string title) => title.Replace(" ", "", StringComparison.Ordinal);
}

using DynamoKv.Engine.Scenarios;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Sessions.Hosting;

namespace DynamoKv.Web.Cli;

/// <summary>The --cell option of 'run' and 'hunt', which selects one cell of a sweep by its name.</summary>
internal static class CellOption
{
    private const int MaxListedCells = 12;

    /// <summary>Ignores spaces, so "r=1,w=2" matches "r = 1, w = 2".</summary>
    public static bool Matches(SweepCell cell, string name) =>
        RemoveSpaces(cell.Title) == RemoveSpaces(name) || RemoveSpaces(cell.Label) == RemoveSpaces(name);

    /// <summary>Returns the first cell with this name in any of the scenarios.</summary>
    /// <exception cref="SettingException">No cell has the name. The message lists the available cells.</exception>
    public static SweepCell Find(IEnumerable<ScenarioFile> scenarios, string name)
    {
        SweepCell[] all = [.. scenarios.SelectMany(file => SweepCells.Of(file)).Where(one => !one.Values.IsEmpty)];
        return Array.Find(all, one => Matches(one, name)) ?? throw InputFile.CreateError(
            $"Unknown cell '{name}'. " + (all.Length == 0 ? "The scenario does not define a sweep." : List(all)));
    }

    /// <summary>Returns sentences that show how to select a cell of a scenario's sweep, and list the choices.</summary>
    public static string DescribeChoices(ScenarioFile file)
    {
        var cells = SweepCells.Of(file);
        return $"To choose one, add an option such as {Format(cells[0])}. {List(cells)}";
    }

    /// <summary>Returns the option that selects a cell, quoted for a shell.</summary>
    public static string Format(SweepCell cell) => $"--cell {ShellQuoting.Quote(cell.Label)}";

    private static string List(IReadOnlyList<SweepCell> cells) =>
        $"Available cells: {string.Join("; ", cells.Take(MaxListedCells).Select(one => one.Label))}"
        + (cells.Count > MaxListedCells ? "; and others." : ".");

    private static string RemoveSpaces(string title) => title.Replace(" ", "", StringComparison.Ordinal);
}

using DynamoKv.Engine.Experiments.Plans;
using DynamoKv.Web.Cli.Admin;
using DynamoKv.Web.UI.Experiments.Page.Report;

namespace DynamoKv.Web.Cli.Run;

/// <summary>Formats the <see cref="AssertionRows"/> for the terminal.</summary>
internal static class AssertionTable
{
    /// <summary>Returns the table after a blank line, or an empty string if there are no assertions.</summary>
    public static string Format(
        string titleHeader, IEnumerable<(string Title, SweepCellReport Cell)> cells, int? maxWidth = null)
    {
        var rows = AssertionRows.List(titleHeader, cells);
        if (rows.Length == 1)
        {
            return "";
        }

        var table = new TextTable(rows[0]) { KeyColumns = 2 };
        foreach (var row in rows.Skip(1))
        {
            table.Add([.. row]);
        }

        using var text = new StringWriter(CultureInfo.InvariantCulture) { NewLine = "\n" };
        text.WriteLine();
        table.Write(text, maxWidth);
        return text.ToString();
    }
}

namespace DynamoKv.Web.UI.Experiments.Runs;

/// <summary>One table of the Runs page. Only the rows that it shows get a title, which may read the archive.</summary>
/// <param name="id">The ID of the table's heading.</param>
internal sealed class RunGroup(string id, string title, IReadOnlyList<RunListItem> runs, RunTitles titles)
{
    public const int PageSize = 25;

    public string Id => id;

    public string Title => title;

    public int Count => runs.Count;

    public IReadOnlyList<RunListItem> Rows { get; private set; } = [];

    /// <summary>Shows at most the given number of runs. Zero collapses the group.</summary>
    public void Show(int count) =>
        Rows = [.. Rows.Take(count), .. runs.Take(count).Skip(Rows.Count).Select(titles.AddTitle)];
}

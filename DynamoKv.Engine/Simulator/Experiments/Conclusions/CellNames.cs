using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Engine.Experiments.Conclusions;

/// <summary>Names the cells of a sweep, individually for a table and in groups for a sentence.</summary>
internal sealed class CellNames
{
    private const int MaxListedValues = 3;
    private const int MaxListedCells = 2;

    private readonly IReadOnlyList<SweepCell> _cells;
    private readonly SettingWords[] _axes;

    public CellNames(IReadOnlyList<SweepCell> cells)
    {
        _cells = cells;
        _axes = [.. SweepNames.GetParameterLabels(cells[0].Values).Select(ChooseWords)];
    }

    /// <summary>Returns the name of a row, such as "R = 1, W = 2". Empty if nothing is swept.</summary>
    public string GetName(int cell) =>
        string.Join(", ", _axes.Select((words, axis) => words.GetName(GetValue(cell, axis))));

    /// <summary>Names exactly the given cells after "with", or returns null if that would take a long list.</summary>
    public string? Describe(IReadOnlyCollection<int> cells)
    {
        var (named, unnamed) = (cells.ToHashSet(), cells.ToHashSet());
        List<string> phrases = [];
        foreach (var (axis, words) in _axes.Index())
        {
            var groups = Enumerable.Range(0, _cells.Count).GroupBy(cell => GetValue(cell, axis))
                .Where(group => named.IsSupersetOf(group) && unnamed.Overlaps(group)).ToList();
            if (groups.Count is > 0 and <= MaxListedValues)
            {
                phrases.Add(words.GetPhrase([.. groups.Select(group => group.Key)]));
                unnamed.ExceptWith(groups.SelectMany(group => group));
            }
        }

        if (cells.Count == 0 || _axes.Length == 0 || phrases.Count + unnamed.Count > MaxListedCells)
        {
            return null;
        }

        return string.Join(unnamed.Count == 0 ? " or " : ", or ", phrases.Concat(unnamed.Order().Select(DescribeOne)));
    }

    private string DescribeOne(int cell) =>
        string.Join(" and ", _axes.Select((words, axis) => words.GetPhrase(GetValue(cell, axis))));

    private string GetValue(int cell, int axis) => _cells[cell].Values[axis].Value;

    // The usual words can hide a difference, such as that between two layouts of three racks.
    private SettingWords ChooseWords(string label, int axis)
    {
        var words = SettingWords.Find(_cells[0].Values[axis].Path, label);
        var values = _cells.Select(cell => cell.Values[axis].Value).Distinct().ToList();
        var isShared = _cells[0].Values.Count(one => SettingWords.Find(one.Path).Phrase == words.Phrase) > 1;
        return (isShared && words.Phrase != "{0}") || values.Select(words.Format).Distinct().Count() < values.Count
            ? new SettingWords($"{label} = {{0}}", value => value, $"{label} = {{0}}")
            : words;
    }
}

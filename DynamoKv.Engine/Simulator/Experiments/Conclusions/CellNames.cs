using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Engine.Experiments.Conclusions;

/// <summary>Names the cells of a sweep, for tables and charts.</summary>
internal sealed class CellNames
{
    private readonly IReadOnlyList<SweepCell> _cells;
    private readonly SettingWords[] _axes;

    public CellNames(IReadOnlyList<SweepCell> cells)
    {
        _cells = cells;
        _axes = [.. SweepNames.GetParameterLabels(cells[0].Values).Select(ChooseWords)];
    }

    /// <summary>The compared settings, such as "Write quorum". Empty if nothing is swept.</summary>
    public string Heading =>
        ValueWords.Capitalize(string.Join(", ", _axes.Select(words => words.Label ?? words.Heading)));

    /// <summary>Returns the name of a row under the <see cref="Heading"/>, such as "5" for five nodes.</summary>
    public string GetShortName(int cell) => string.Join(", ", _axes.Select((words, axis) =>
        _axes.Length > 1 && words.Label is null
            ? words.GetName(GetValue(cell, axis))
            : words.GetShortName(GetValue(cell, axis))));

    /// <summary>Returns the name of a row, such as "R = 1, W = 2". Empty if nothing is swept.</summary>
    public string GetName(int cell) =>
        string.Join(", ", _axes.Select((words, axis) => words.GetName(GetValue(cell, axis))));

    /// <summary>Names a row inside a sentence, such as "R = 1 and a timeout of 5 ms".</summary>
    public string GetPhrase(int cell) => GetPhrase(cell, Enumerable.Range(0, _axes.Length));

    /// <summary>Names rows by the settings that they share, or returns null if other rows have them too.</summary>
    public string? FindPhrase(ImmutableArray<int> cells)
    {
        var shared = Enumerable.Range(0, _axes.Length).Where(axis => cells.All(cell => Matches(cell, axis))).ToList();
        var matches = Enumerable.Range(0, _cells.Count).Count(cell => shared.TrueForAll(axis => Matches(cell, axis)));
        return matches == cells.Length ? GetPhrase(cells[0], shared) : null;

        bool Matches(int cell, int axis) => GetValue(cell, axis) == GetValue(cells[0], axis);
    }

    private string GetPhrase(int cell, IEnumerable<int> axes)
    {
        string[] phrases = [.. axes.Select(axis => _axes[axis].GetPhrase(GetValue(cell, axis)))];
        return phrases.Length < 2 ? string.Concat(phrases) : $"{string.Join(", ", phrases[..^1])} and {phrases[^1]}";
    }

    private string GetValue(int cell, int axis) => _cells[cell].Values[axis].Value;

    // The usual words can hide a difference, such as that between two layouts of three racks.
    private SettingWords ChooseWords(string label, int axis)
    {
        var words = SettingWords.Find(_cells[0].Values[axis].Path, label);
        var values = _cells.Select(cell => cell.Values[axis].Value).Distinct().ToList();
        var isShared = _cells[0].Values.Count(one => SettingWords.Find(one.Path).Phrase == words.Phrase) > 1;
        return (isShared && words.Phrase != "{0}") || values.Select(words.Format).Distinct().Count() < values.Count
            ? new SettingWords($"{label} = {{0}}", value => value, $"{label} = {{0}}") { Label = label }
            : words;
    }
}

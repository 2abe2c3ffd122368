using DynamoKv.Engine.Lessons.Steps;

namespace DynamoKv.Web.UI.Course.Links;

/// <summary>
/// Numbers slides for addresses. A slide that was inserted after slide 12 is 12a, and one before slide 1 is 0, so that
/// an insertion breaks no link. The screen shows a slide's position instead.
/// </summary>
internal sealed class SlideNumbers
{
    private const int LetterCount = 26;

    private readonly List<string> _labels = [];

    /// <summary>The labels 0, 0a and so on, if the slides have other numbers. Links may still contain them.</summary>
    private readonly List<string> _insertedLabels = [];

    public SlideNumbers(IEnumerable<LessonStep> steps)
    {
        var inserted = 0;
        foreach (var step in steps)
        {
            (Last, inserted) = step.IsInserted && _labels.Count > 0 ? (Last, inserted + 1)
                : (step.IsInserted ? 0 : Last + 1, 0);
            _labels.Add(TextTemplate.Format("{0}{1}", Last, FormatLetters(inserted)));
        }

        // An excerpt of inserted slides has no numbered slide to refer to.
        if (Last == 0)
        {
            (_insertedLabels, Last) = (_labels, _labels.Count);
            _labels = [.. Enumerable.Range(1, Last).Select(number => TextTemplate.Format("{0}", number))];
        }
    }

    /// <summary>The highest number.</summary>
    public int Last { get; }

    /// <summary>Returns the number for an address, or null for the first slide, which needs none.</summary>
    public string? GetAddress(int index) => index == 0 ? null : _labels[index];

    /// <summary>Returns the position of the slide with a number, or null if there is none.</summary>
    public int? Find(string? label) =>
        _labels.IndexOf(ParseNumber(label) is { } number ? TextTemplate.Format("{0}", number) : label ?? "")
            is >= 0 and var index ? index
        : _insertedLabels.IndexOf(label ?? "") is >= 0 and var inserted ? inserted
        : null;

    /// <summary>Returns the slide at which an address starts. A number past the end selects the last slide.</summary>
    public int FindStart(string? label) => Find(label) ?? (ParseNumber(label) > Last ? _labels.Count - 1 : 0);

    private static int? ParseNumber(string? text) =>
        int.TryParse(text, NumberStyles.None, CultureInfo.InvariantCulture, out var number) ? number : null;

    private static string FormatLetters(int count) =>
        count == 0 ? "" : FormatLetters((count - 1) / LetterCount) + (char)('a' + ((count - 1) % LetterCount));
}

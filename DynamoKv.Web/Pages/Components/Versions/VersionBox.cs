// What stands in a version's box, broken into lines: plain text, no drawing.
using DynamoKv.Engine.Projections.Graphs;

namespace DynamoKv.Web.Components.Versions;

/// <summary>A part of a line.</summary>
/// <param name="Text">Its letters, and the space behind it.</param>
/// <param name="IsNew">Whether it stands in a value, and none of the versions that this one had seen has it.</param>
public readonly record struct BoxWord(string Text, bool IsNew = false);

/// <summary>
/// What stands in a version's box. All of it fits: long texts go on in the next line. Only what is longer than so many
/// lines is cut, and the table has the whole.
/// </summary>
/// <param name="Head">Who wrote it, where that fits beside the name; empty: it is the first of the small lines.</param>
/// <param name="Value">The value.</param>
/// <param name="Clock">The clock.</param>
/// <param name="Small">Who holds it.</param>
public sealed record VersionBox(
    string Head, ImmutableArray<ImmutableArray<BoxWord>> Value, ImmutableArray<string> Clock, ImmutableArray<string> Small)
{
    /// <summary>The width of every box.</summary>
    public const double Width = 164;

    /// <summary>Where its texts begin.</summary>
    public const double Left = 19;

    /// <summary>Where the first line stands.</summary>
    public const double Top = 27;

    /// <summary>From one line to the next: of the value, of the clock, of the rest.</summary>
    public const double ValueStep = 23;

    /// <inheritdoc cref="ValueStep"/>
    public const double ClockStep = 20;

    /// <inheritdoc cref="ValueStep"/>
    public const double SmallStep = 19;

    private const double Room = Width - Left - 7;
    private const double ValueSize = 17;
    private const double ClockSize = 14;
    private const double SmallSize = 13;
    private const double MarkerRoom = 34;
    private const int MostLines = 6;

    /// <summary>How high it is.</summary>
    public double Height => Top + (Value.Length * ValueStep) + (Clock.Length * ClockStep) + (Small.Length * SmallStep) + 17;

    /// <summary>Where the first line of the clock stands.</summary>
    public double ClockTop => Top + (Value.Length * ValueStep) + 22;

    /// <summary>Where the first of the small lines stands.</summary>
    public double SmallTop => ClockTop + (Clock.Length * ClockStep);

    /// <summary>Fills the box of a version.</summary>
    public static VersionBox Of(VersionGraph graph, GraphVersion version)
    {
        var by = VersionLabels.By(version.Written);
        var isBeside = (by.Sum(LetterWidth.Bold) * SmallSize) + (VersionLabels.Name(version.Written).Sum(LetterWidth.Bold) * ValueSize) < Room - MarkerRoom;
        var isGone = version.Holders.IsEmpty && !version.IsCurrent;
        var holders = Texts(
            isGone ? VersionsText.Superseded : VersionLabels.HeldBy(version), " ", Room / SmallSize, LetterWidth.Bold);
        return new VersionBox(
            isBeside ? by : string.Empty,
            Break(ValueOf(graph, version), Room / ValueSize, LetterWidth.Bold),
            Texts(VersionLabels.Clock(graph, version.Written), "),", Room / ClockSize, LetterWidth.Fixed),
            isBeside ? holders : [.. Texts(by, " ", Room / SmallSize, LetterWidth.Bold), .. holders]);
    }

    private static IEnumerable<BoxWord> ValueOf(VersionGraph graph, GraphVersion version)
    {
        var before = version.Parents.Select(graph.Find).OfType<GraphVersion>()
            .SelectMany(parent => Words(VersionLabels.Value(parent.Written), " ")).Select(Bare).ToHashSet();
        return Words(VersionLabels.Value(version.Written), " ")
            .Select(word => new BoxWord(word, before.Count > 0 && !before.Contains(Bare(word))));
    }

    private static string Bare(string word) => word.Trim(' ', ',', ';', '.');

    /// <summary>A text in parts that each end with the same signs, so that together they are the text.</summary>
    private static IEnumerable<string> Words(string text, string end)
    {
        for (var (begin, next) = (0, 0); begin < text.Length; begin = next)
        {
            var at = text.IndexOf(end, begin, StringComparison.Ordinal);
            next = at < 0 ? text.Length : at + end.Length;
            yield return text[begin..next];
        }
    }

    /// <summary>Lines that end at a space, or after one of these signs.</summary>
    private static ImmutableArray<string> Texts(string text, string end, double width, Func<char, double> widthOf) =>
        [.. Break(Words(text, " ").SelectMany(word => Words(word, end)).Select(word => new BoxWord(word)), width, widthOf).Select(line => string.Concat(line.Select(word => word.Text)).TrimEnd())];

    private static ImmutableArray<ImmutableArray<BoxWord>> Break(IEnumerable<BoxWord> words, double width, Func<char, double> widthOf)
    {
        var lines = new List<List<BoxWord>> { new() };
        var left = width;
        foreach (var word in words.SelectMany(word => Pieces(word, width, widthOf)))
        {
            if (lines[^1].Count > 0 && word.Text.TrimEnd().Sum(widthOf) > left)
            {
                if (lines.Count == MostLines)
                {
                    var last = lines[^1][^1];
                    lines[^1][^1] = Pieces(last, last.Text.Sum(widthOf) + left - widthOf('…'), widthOf).First();
                    lines[^1].Add(new BoxWord("…"));
                    break;
                }

                lines.Add([]);
                left = width;
            }

            lines[^1].Add(word);
            left -= word.Text.Sum(widthOf);
        }

        return [.. lines.Select(line => line.ToImmutableArray())];
    }

    /// <summary>A word that is longer than a line, in parts that are not.</summary>
    private static IEnumerable<BoxWord> Pieces(BoxWord word, double width, Func<char, double> widthOf)
    {
        var (begin, taken) = (0, 0d);
        for (var index = 0; index < word.Text.Length; index++)
        {
            taken += widthOf(word.Text[index]);
            if (taken > width && word.Text[index] != ' ' && !char.IsLowSurrogate(word.Text[index]))
            {
                yield return word with { Text = word.Text[begin..index] };
                (begin, taken) = (index, widthOf(word.Text[index]));
            }
        }

        yield return word with { Text = word.Text[begin..] };
    }
}

using System.Text.RegularExpressions;
using AngleSharp.Dom;
using DynamoKv.Engine.Lessons.Steps;

namespace DynamoKv.Tests.UI.Course.Lessons;

/// <summary>Extracts what a picture tells a student: its visible text, SVG titles and accessible labels.</summary>
internal static partial class PictureText
{
    private static readonly string[] InlineElements = ["a", "b", "code", "em", "i", "small", "span", "strong", "tspan"];

    /// <summary>Returns one line per block of text and per label, with normalized whitespace.</summary>
    public static string[] ReadLines(IEnumerable<IElement> pictures)
    {
        var (text, labels) = (new StringBuilder(), new List<string>());
        foreach (var picture in pictures)
        {
            Collect(picture, text, labels);
        }

        return [.. text.ToString().Split('\0').Concat(labels)
            .Select(line => WhitespaceRegex().Replace(line, " ").Trim()).Where(line => line.Length > 0)];
    }

    /// <summary>Describes each way in which a picture's text differs from the step's declaration.</summary>
    public static IEnumerable<string> FindMismatches(ExpectedPicture expected, string pictureText) => expected.Shows
        .Where(fragment => !pictureText.Contains(fragment, StringComparison.Ordinal))
        .Select(fragment => $"The picture does not show '{fragment}'.")
        .Concat(expected.Hides
            .Where(fragment => pictureText.Contains(fragment, StringComparison.Ordinal))
            .Select(fragment => $"The picture shows '{fragment}', which must be absent."));

    private static void Collect(INode node, StringBuilder text, List<string> labels)
    {
        if (node is IText leaf)
        {
            text.Append(leaf.Data);
        }
        else if (node is IElement { LocalName: not "style" } element && !element.HasAttribute("hidden"))
        {
            var separator = InlineElements.Contains(element.LocalName) ? "" : "\0";
            labels.Add(element.GetAttribute("aria-label") ?? "");
            text.Append(separator);
            foreach (var child in element.ChildNodes)
            {
                Collect(child, text, labels);
            }

            text.Append(separator);
        }
    }

    [GeneratedRegex(@"\s+")]
    private static partial Regex WhitespaceRegex();
}

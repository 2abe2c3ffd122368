namespace DynamoKv.Web.Cli.Run;

/// <summary>Breaks long lines at spaces, so that a terminal does not break them inside a word or number.</summary>
internal static class TextWrapper
{
    /// <summary>Wraps each line and keeps its indentation. A long word, such as a path, stays whole.</summary>
    public static string Wrap(string text, int width) =>
        string.Join('\n', text.Split('\n').SelectMany(line => WrapLine(line, width)));

    private static IEnumerable<string> WrapLine(string line, int width)
    {
        if (line.Length <= width)
        {
            yield return line;
            yield break;
        }

        var indent = line[..^line.TrimStart(' ').Length];
        var current = indent;
        foreach (var word in line.Split(' ', StringSplitOptions.RemoveEmptyEntries))
        {
            if (current == indent)
            {
                current += word;
            }
            else if (current.Length + 1 + word.Length <= width)
            {
                current += $" {word}";
            }
            else
            {
                yield return current;
                current = indent + word;
            }
        }

        yield return current;
    }
}

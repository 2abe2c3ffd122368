namespace DynamoKv.Web.UI.Experiments.Editing;

/// <summary>
/// Merges edits into scenario YAML one top-level section at a time, so that unchanged sections keep their formatting
/// and comments. A section is a top-level key, its nested lines and the comments above the key.
/// </summary>
internal static class YamlSectionMerger
{
    /// <summary>Rewrites only the sections that differ between two serialized versions of a scenario.</summary>
    /// <param name="text">The user's original YAML.</param>
    /// <param name="before">The writer's output for the original scenario.</param>
    /// <param name="after">The writer's output for the edited scenario.</param>
    /// <param name="outdated">The sections to rewrite even if the edit did not change them.</param>
    public static string Merge(string text, string before, string after, params string[] outdated)
    {
        var (oldSections, newSections) = (SplitSections(before), SplitSections(after));
        var sections = SplitSections(text);
        foreach (var (name, lines) in oldSections.Where(section => section.Name.Length > 0 && newSections.All(one => one.Name != section.Name)))
        {
            sections.RemoveAll(section => section.Name == name);
        }

        foreach (var (index, (name, lines)) in newSections.Index())
        {
            var position = sections.FindIndex(section => section.Name == name);
            if (position >= 0 && !outdated.Contains(name)
                && oldSections.Find(section => section.Name == name).Text == lines)
            {
                continue;
            }

            if (position >= 0)
            {
                sections[position] = (name, GetLeadingComments(sections[position].Text) + lines);
            }
            else
            {
                sections.Insert(index == 0 ? 0 : sections.FindIndex(section => section.Name == newSections[index - 1].Name) + 1, (name, lines));
            }
        }

        return string.Concat(sections.Select(section => section.Text.EndsWith('\n') ? section.Text : section.Text + "\n"));
    }

    private static List<(string Name, string Text)> SplitSections(string text)
    {
        var sections = new List<(string Name, string Text)>();
        var leadingComments = string.Empty;
        foreach (var line in text.Split('\n').SkipLast(text.EndsWith('\n') ? 1 : 0).Select(line => line + "\n"))
        {
            if (IsCommentOrBlank(line))
            {
                leadingComments += line;
            }
            else if (sections.Count > 0 && (char.IsWhiteSpace(line[0]) || line[0] == '-'))
            {
                sections[^1] = (sections[^1].Name, sections[^1].Text + leadingComments + line);
                leadingComments = string.Empty;
            }
            else
            {
                sections.Add((line.Split(':')[0], leadingComments + line));
                leadingComments = string.Empty;
            }
        }

        if (leadingComments.Length > 0)
        {
            sections.Add((string.Empty, leadingComments)); // Preserve trailing comments.
        }

        return sections;
    }

    private static string GetLeadingComments(string section) => string.Concat(section.Split('\n').TakeWhile(IsCommentOrBlank).Select(line => line + "\n"));

    private static bool IsCommentOrBlank(string line) => line.StartsWith('#') || string.IsNullOrWhiteSpace(line);
}

using DynamoKv.Engine.Scenarios.Shapes;

namespace DynamoKv.Engine.Lessons.Grammar;

/// <summary>
/// Holds the codecs that the lesson and step grammars share, which avoids a static initialization cycle between the
/// two.
/// </summary>
internal static class SharedLessonCodecs
{
    public static ScenarioValueCodec<ImmutableArray<string>> Views { get; } = new ListCodec<string>(ScalarCodecs.NamedChoice("view", [.. Lesson.ViewWords.Select(view => (view, view))]));

    public static ScenarioValueCodec<ImmutableArray<string>> PaperSections { get; } = new ListCodec<string>(ScalarCodecs.Text);

    public static ScenarioValueCodec<string> Name { get; } = ScalarCodecs.CustomString(
        "name", "a name (up to 80 lowercase letters, digits and hyphens)",
        text => (text.Length is > 0 and <= 80 && text.All(c => char.IsAsciiLetterLower(c) || char.IsAsciiDigit(c) || c == '-'), text), name => name);
}

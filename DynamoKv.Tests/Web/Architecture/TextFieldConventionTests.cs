// Checks that text fields use @bind. With a value attribute, Blazor sends each edit back to the browser, where it
// overwrites the characters that the user typed during the round trip.
using System.Text.RegularExpressions;

namespace DynamoKv.Tests.Architecture;

public sealed partial class TextFieldConventionTests
{
    [Fact]
    public void No_text_field_echoes_its_value() => ProblemAssert.None(
        from file in Repository.Sources
        where file.Extension == ".razor"
        from tag in FindEchoingFields(string.Join('\n', file.Lines))
        select $"{file.Path}: use @bind, or @bind:get and @bind:set, instead of the value attribute in {tag}");

    [Theory]
    [InlineData("<input value=\"@_text\" @oninput=\"Edit\" />", 1)]
    [InlineData("<textarea @onchange=\"change => Edit(change)\"\n value=\"@_text\"></textarea>", 1)]
    [InlineData("<input @bind=\"_text\" /><option value=\"a\" />", 0)]
    [InlineData("<input type=\"range\" value=\"@_size\" @oninput=\"Edit\" />", 0)]
    public void Detects_a_text_field_with_a_value_attribute(string markup, int expected) =>
        Assert.Equal(expected, FindEchoingFields(markup).Count());

    private static IEnumerable<string> FindEchoingFields(string markup) => FieldTag().Matches(markup)
        .Select(match => match.Value)
        .Where(tag => tag.Contains(" value=", StringComparison.Ordinal) && !AcceptsNoText().IsMatch(tag));

    [GeneratedRegex("""<(input|textarea)\b("[^"]*"|[^">])*>""")]
    private static partial Regex FieldTag();

    [GeneratedRegex("""type="(range|radio|checkbox|hidden)"|\sreadonly\s""")]
    private static partial Regex AcceptsNoText();
}

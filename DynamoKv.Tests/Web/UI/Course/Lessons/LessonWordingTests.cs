using System.Text.RegularExpressions;
using DynamoKv.Tests.Lessons;
using DynamoKv.Web.UI.Views.Ring.Animation;

namespace DynamoKv.Tests.UI.Course.Lessons;

/// <summary>Checks that lessons name things instead of describing how a picture draws them.</summary>
public sealed partial class LessonWordingTests
{
    [Fact]
    public void No_lesson_describes_a_color_shape_or_position() => ProblemAssert.None(
        from name in LessonFiles.Names
        from line in LessonFiles.ReadText(name).Split('\n')
        where !line.TrimStart().StartsWith('#')
        from match in AppearanceRegex().Matches(line)
        select $"{name}.yaml: '{match.Value}' describes the picture. Name the key or node instead.");

    [Fact]
    public void The_load_lesson_explains_the_symbol_on_transfer_messages()
    {
        var symbol = RingMessageLabel.Create(new Message.TransferFinished(Epoch: 1, Move: 1)).Text;

        Assert.Contains($"marked “{symbol}”", LessonFiles.ReadText("even-load"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("Start at the black dot.", true)]
    [InlineData("The large circles are nodes.", true)]
    [InlineData("The node on the left has it.", true)]
    [InlineData("Only the top three levels are drawn.", true)]
    [InlineData("See the table below.", true)]
    [InlineData("Read it right away, while one copy is left.", false)]
    public void Only_descriptions_of_appearance_match(string text, bool isDescription) =>
        Assert.Equal(isDescription, AppearanceRegex().IsMatch(text));

    [GeneratedRegex(
        @"\b(?:black|white|gr[ae]y|yellow|red|green|blue|orange|purple|pink|colou?r(?:s|ed)?"
        + @"|dots?|circles?|discs?|squares?|rectangles?|triangles?|box(?:es)?|arrows?|dashed|(?:solid|dotted) lines?"
        + @"|(?:on|to|at) the (?:left|right)|the (?:top|bottom|upper|lower|left|right)(?:most|-hand)? "
        + @"(?:two|three|rows?|levels?|corner|half|side|node|curve)"
        + @"|(?:picture|figure|table|plot|ring|shown|drawn) (?:above|below))\b",
        RegexOptions.IgnoreCase | RegexOptions.CultureInvariant)]
    private static partial Regex AppearanceRegex();
}

// A lesson on paper: what a class gets, and what its teacher keeps.
using System.Text.RegularExpressions;
using Bunit;
using DynamoKv.Web.Components.Texts;

namespace DynamoKv.Tests.Components.Pages;

public sealed class LessonSheetTests : LessonPageBench
{
    [Fact]
    public void The_handout_asks_and_keeps_the_answers_to_itself()
    {
        var handout = Open("/lessons/two-calls/handout", ".sheet").Find(".sheet").TextContent;

        Assert.Contains("on how many of the five nodes will Ann's cart be?", handout, StringComparison.Ordinal);
        Assert.DoesNotContain("Three copies: that is N = 3", handout, StringComparison.Ordinal);
        var questions = Regex.Count(handout, $"{Regex.Escape(LessonText.SheetWhy)}|{Regex.Escape(LessonText.SheetQuestion)}");
        Assert.NotEqual(0, questions);
        Assert.Equal(questions, Regex.Count(handout, Regex.Escape(LessonText.SheetTurn))); // what follows tells the answer
    }

    [Fact]
    public void The_handout_has_three_lines_to_write_on_wherever_it_asks_for_something()
    {
        var asked = Open("/lessons/two-calls/handout", ".sheet").FindAll(".write");

        Assert.NotEmpty(asked);
        Assert.All(asked, place => Assert.Equal(3, place.QuerySelectorAll(".write-line").Length));
    }

    [Fact]
    public void The_answer_sheet_tells_the_answers_the_way_to_do_it_and_what_goes_wrong()
    {
        var answers = Open("/lessons/two-calls/answers", ".sheet").Find(".sheet").TextContent;

        Assert.Contains("Three copies: that is N = 3", answers, StringComparison.Ordinal);
        Assert.Contains("put(cart:you, context, milk)", answers, StringComparison.Ordinal);
        Assert.Contains("That put carried no context", answers, StringComparison.Ordinal);
    }
}

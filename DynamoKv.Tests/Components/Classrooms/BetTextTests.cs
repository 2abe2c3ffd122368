// Bets as a teacher types them.
using DynamoKv.Web.Components.Classrooms;

namespace DynamoKv.Tests.Components.Classrooms;

public sealed class BetTextTests
{
    [Theory]
    [InlineData(300, 120, null)]
    [InlineData(301, 120, "Question: This has 301 characters, and 300 are the most: shorten it.")]
    [InlineData(300, 125, "2: This has 125 characters, and 120 are the most: shorten it.")]
    public void What_is_too_long_is_named_with_both_numbers(int question, int answer, string? sentence)
    {
        var bet = BetText.Read(new string('q', question), "* yes\n" + new string('a', answer));

        Assert.Equal(sentence, BetText.TooLong(bet));
    }

    [Theory]
    [InlineData("one\n*two\n*three", "Only one answer can be right: take the other asterisks away.")]
    [InlineData("one\n*two\n2 * 3", null)]
    public void A_second_asterisk_is_refused_and_not_shown_to_the_class(string answers, string? sentence) =>
        Assert.Equal(sentence, BetText.Problem(BetText.Read("How many?", answers)));
}

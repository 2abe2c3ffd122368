// Tests parsing and validating the predictions that a teacher types.
using DynamoKv.Web.UI.Classrooms;

namespace DynamoKv.Tests.UI.Course.Classes;

public sealed class PredictionInputTests
{
    [Theory]
    [InlineData(300, 120, null, 0, 0)]
    [InlineData(301, 120, "Question", 301, 300)]
    [InlineData(300, 125, "(b)", 125, 120)]
    public void Error_for_overlong_input_includes_the_field_length_and_limit(int question, int answer, string? part, int length, int limit)
    {
        var prediction = PredictionText.Parse(new string('q', question), "* yes\n" + new string('a', answer));

        Assert.Equal(part is null ? null : $"{part}: {TextTemplate.Format(ControlText.TooLong, length, limit)}", PredictionText.ValidateLengths(prediction));
    }

    [Theory]
    [InlineData("one\n*two\n*three", true)]
    [InlineData("one\n*two\n2 * 3", false)]
    public void Rejects_more_than_one_answer_marked_as_correct(string answers, bool isRejected) =>
        Assert.Equal(isRejected ? ClassroomText.MultipleCorrectAnswers : null, PredictionText.Validate(PredictionText.Parse("How many?", answers)));
}

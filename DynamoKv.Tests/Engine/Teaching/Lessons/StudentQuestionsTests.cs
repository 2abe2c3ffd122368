// Tests that the key placement question differs from student to student.
using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Questions;
using DynamoKv.Engine.Lessons.Steps;

namespace DynamoKv.Tests.Lessons;

public sealed class StudentQuestionsTests : IDisposable
{
    private readonly LessonPlayer _player = new(LessonFiles.Parse(SmallestLesson.Text).Lesson!);

    private static IEnumerable<int> Seeds => Enumerable.Range(1, 30);

    [Fact]
    public void Students_get_different_keys_and_different_answers()
    {
        var questions = Seeds.Select(seed => Ask("cart", seed)).ToArray();

        Assert.All(questions, question => Assert.Matches("^cart-[0-9]{3}$", question.About!.Value.Text));
        Assert.InRange(questions.DistinctBy(question => question.About).Count(), 20, 30);
        Assert.InRange(questions.DistinctBy(GetAnswer).Count(), 3, 5);
    }

    [Fact]
    public void A_student_gets_the_same_key_every_time() => Assert.Equal(Ask("cart", 7).About, Ask("cart", 7).About);

    [Fact]
    public void The_answer_is_the_next_token_and_no_token_is_near_the_key() => Assert.All(Seeds, seed =>
    {
        var question = Ask("cart", seed);
        var position = RingPosition.OfKey(question.About!.Value).Value;
        var clockwise = _player.Run.Ring.Tokens
            .Select(token => (token.Node,
                Degrees: unchecked(token.Position.Value - position) * 360.0 / RingPosition.Count))
            .OrderBy(token => token.Degrees).ToArray();

        Assert.Equal(clockwise[0].Node.Value, GetAnswer(question));
        Assert.All(clockwise, token => Assert.InRange(token.Degrees, 2, 358));
    });

    [Theory]
    [InlineData("cart", "Find `cart` on the ring.", false)]
    [InlineData("cart:mum", "Find cart:mum on the ring.", false)]
    [InlineData("cart", "Find your cart on the ring.", true)]
    public void A_key_that_the_text_names_is_not_varied(string key, string text, bool isVaried) =>
        Assert.Equal(isVaried, Ask(key, 7, text).About != Key.Of(key));

    [Fact]
    public void A_key_with_no_space_for_a_suffix_is_not_varied()
    {
        var key = new string('k', Key.MaxBytes);

        Assert.Equal(Key.Of(key), Ask(key, 7).About);
    }

    public void Dispose() => _player.Dispose();

    private static string GetAnswer(AskedQuestion question) => question.Options.Single(option => option.IsRight).Text;

    private AskedQuestion Ask(string key, int seed, string text = "")
    {
        var step = new LessonStep.Quiz { Text = text, Ask = new LiveQuestion.FirstNode(Key.Of(key)) };
        var lesson = new Lesson { Steps = [step] };
        return ((LessonStep.Quiz)StudentQuestions.Vary(lesson, seed).Steps[0]).Ask.Ask(_player.Look(0))!;
    }
}

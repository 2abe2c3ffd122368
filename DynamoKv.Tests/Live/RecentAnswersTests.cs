using DynamoKv.Web.Live.Members;
using static DynamoKv.Tests.Live.LiveBench;

namespace DynamoKv.Tests.Live;

/// <summary>Rates are what the members' own counts have grown by.</summary>
public sealed class RecentAnswersTests
{
    private readonly RecentAnswers _answers = new();

    [Fact]
    public void A_burst_counts_whole_for_ten_seconds_and_then_no_more()
    {
        Tell(from: 0, until: 10, second => second < 5 ? 70 : 5_070);
        Assert.Equal(new OperationRates(TimeSpan.FromSeconds(10), Gets: 10, Puts: 5_000, Deletes: 0, Errors: 10), _answers.RatesAt(Second(10)));

        Tell(from: 11, until: 15, _ => 5_070);
        Assert.Equal(new OperationRates(TimeSpan.FromSeconds(10), Gets: 10, Puts: 0, Deletes: 0, Errors: 10), _answers.RatesAt(Second(15)));
    }

    [Fact]
    public void What_was_answered_while_nobody_asked_is_not_of_the_last_seconds()
    {
        Tell(from: 0, until: 3, _ => 0);
        Tell(from: 60, until: 60, _ => 9_000);
        Assert.Null(_answers.RatesAt(Second(60)));

        Tell(from: 61, until: 62, _ => 9_004);
        Assert.Equal(2, _answers.RatesAt(Second(62)) is { } rates ? rates.Of(rates.Puts) : 0);
    }

    [Fact]
    public void A_member_that_counts_from_nothing_again_takes_nothing_away()
    {
        Tell(from: 0, until: 2, second => 100 + second);
        _answers.Forget(N1);
        Tell(from: 3, until: 4, second => second);

        Assert.Equal(3, _answers.RatesAt(Second(4))!.Puts);
    }

    [Fact]
    public void Nothing_is_told_while_a_member_does_not_count()
    {
        Tell(from: 0, until: 5, second => second);
        _answers.Add(N3, Second(5), null);

        Assert.Null(_answers.RatesAt(Second(5)));
    }

    private static Instant Second(int second) => Instant.After(TimeSpan.FromSeconds(second));

    // The first member takes these puts, the second one get a second, which fails.
    private void Tell(int from, int until, Func<int, long> puts)
    {
        for (var second = from; second <= until; second++)
        {
            _answers.Add(N1, Second(second), new AnswerCounts(0, puts(second), 0, 0));
            _answers.Add(N2, Second(second), new AnswerCounts(second, 0, 0, second));
        }
    }
}

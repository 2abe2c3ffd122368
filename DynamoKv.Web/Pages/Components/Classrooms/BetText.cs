using DynamoKv.Web.Classrooms;

namespace DynamoKv.Web.Components.Classrooms;

/// <summary>Bets in words: the numbers of answers, and the form in which a teacher types a bet.</summary>
public static class BetText
{
    private const char RightMark = '*';

    /// <summary>The number of an answer, from 1: letters are the names of nodes.</summary>
    public static string Number(int option) => (option + 1).ToString(CultureInfo.InvariantCulture);

    /// <summary>Reads a bet as it was typed: an answer a line, the right one with an asterisk in front.</summary>
    public static BetDraft Read(string? question, string? lines)
    {
        var typed = (lines ?? string.Empty).Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        var right = Array.FindIndex(typed, line => line[0] == RightMark);
        return new BetDraft((question ?? string.Empty).Trim(), [.. typed.Select((line, index) => index == right ? line[1..].Trim() : line)], right < 0 ? null : right);
    }

    /// <summary>What a teacher has to change before a bet is opened; null: nothing.</summary>
    public static string? Problem(BetDraft bet) =>
        TooLong(bet) ?? (bet.Options.Where((_, index) => index != bet.Right).Any(option => option.StartsWith(RightMark)) ? ClassText.TwoRight : null);

    /// <summary>Which part of a bet is too long, with its length; null: none is.</summary>
    public static string? TooLong(BetDraft bet)
    {
        ArgumentNullException.ThrowIfNull(bet);
        if (TextTemplate.TooLong(bet.Question, ClassLimits.QuestionLength) is { } problem)
        {
            return TextTemplate.Fill("{0}: {1}", ClassText.Question, problem);
        }

        var index = bet.Options.ToList().FindIndex(option => option.Length > ClassLimits.OptionLength);
        return index < 0 ? null : TextTemplate.Fill("{0}: {1}", Number(index), TextTemplate.TooLong(bet.Options[index], ClassLimits.OptionLength));
    }

    /// <summary>How far a bet is, for all.</summary>
    public static string StateOf(BetFacts bet, int members) => bet.State switch
    {
        BetState.Open => TextTemplate.Fill(ClassText.BetOpen, bet.Answered, members),
        BetState.Closed => TextTemplate.Fill(ClassText.BetClosed, bet.Answered, members),
        BetState.Revealed => TextTemplate.Fill(ClassText.BetRevealed, bet.Answered, members),
        _ => throw new ArgumentOutOfRangeException(nameof(bet), bet.State, "Unknown prediction state."),
    };
}

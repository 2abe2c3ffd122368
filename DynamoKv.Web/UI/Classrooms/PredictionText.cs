using System.Net;
using DynamoKv.Engine.Lessons;
using DynamoKv.Web.UI.Classrooms.Model;

namespace DynamoKv.Web.UI.Classrooms;

/// <summary>Parses, validates and formats the text of predictions.</summary>
public static class PredictionText
{
    private const char CorrectOptionMarker = '*';

    /// <summary>Formats an option as "(a)". A number would run into its text, and a capital looks like a node.</summary>
    public static string FormatOptionLetter(int option) => $"({(char)('a' + option)})";

    /// <summary>Converts a prediction's question or one of its options to HTML.</summary>
    public static MarkupString ToHtml(this PredictionDefinition prediction, string text) =>
        ToHtml(text, prediction.HasMarkup);

    public static MarkupString ToHtml(string text, bool hasMarkup) =>
        new(hasMarkup ? InlineMarkup.ToHtml(text) : WebUtility.HtmlEncode(text));

    /// <summary>Parses a prediction with one option per line. A leading asterisk marks the correct option.</summary>
    public static PredictionDefinition Parse(string? question, string? lines)
    {
        var typed = (lines ?? string.Empty).Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries);
        var correct = Array.FindIndex(typed, line => line[0] == CorrectOptionMarker);
        return new PredictionDefinition((question ?? string.Empty).Trim(), [.. typed.Select((line, index) => index == correct ? line[1..].Trim() : line)], correct < 0 ? null : correct);
    }

    /// <summary>Returns an error message if the text is too long or several options are marked as correct.</summary>
    public static string? Validate(PredictionDefinition prediction) =>
        ValidateLengths(prediction)
            ?? (prediction.Options.Where((_, index) => index != prediction.CorrectOption).Any(option => option.StartsWith(CorrectOptionMarker)) ? ClassroomText.MultipleCorrectAnswers : null);

    /// <summary>Returns an error message for a question or option that is too long, or null if all fit.</summary>
    public static string? ValidateLengths(PredictionDefinition prediction)
    {
        if (TextTemplate.ValidateLength(prediction.Question, ClassLimits.MaxQuestionLength) is { } problem)
        {
            return TextTemplate.Format("{0}: {1}", ClassroomText.Question, problem);
        }

        var index = prediction.Options.ToList().FindIndex(option => option.Length > ClassLimits.MaxOptionLength);
        return index < 0 ? null : TextTemplate.Format("{0}: {1}", FormatOptionLetter(index), TextTemplate.ValidateLength(prediction.Options[index], ClassLimits.MaxOptionLength));
    }

    public static string FormatStatus(PredictionSummary prediction, int members) => prediction.State switch
    {
        PredictionState.Open => TextTemplate.Format(ClassroomText.VotingOpen, prediction.AnswerCount, members),
        PredictionState.Closed => TextTemplate.Format(ClassroomText.VotingClosed, prediction.AnswerCount, members),
        PredictionState.Revealed => TextTemplate.Format(ClassroomText.ResultsRevealed, prediction.AnswerCount, members),
        _ => throw new ArgumentOutOfRangeException(nameof(prediction), prediction.State, "Unknown prediction state."),
    };
}

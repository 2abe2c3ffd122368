namespace DynamoKv.Engine.Grading;

/// <summary>Keeps a student's text from filling a grade sheet.</summary>
internal static class GradeText
{
    /// <summary>Cuts off long text with an ellipsis, without splitting a surrogate pair.</summary>
    public static string Shorten(string text, int maxLength) => text.Length <= maxLength
        ? text
        : $"{text.AsSpan(0, char.IsLowSurrogate(text[maxLength]) ? maxLength - 1 : maxLength)}...";
}

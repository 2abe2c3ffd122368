using DynamoKv.Engine.Lessons;

namespace DynamoKv.Engine.Challenges;

/// <summary>One line of the player's checklist.</summary>
/// <param name="Detail">What was measured, such as a latency. May be empty.</param>
internal sealed record GoalStatus(string Text, bool IsMet, string Detail = "")
{
    /// <summary>The text without markup, for a verdict's reason.</summary>
    public string PlainText => InlineMarkup.ToPlainText(Text);
}

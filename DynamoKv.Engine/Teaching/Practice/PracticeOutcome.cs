namespace DynamoKv.Engine.Practice;

/// <summary>The result of checking a typed answer.</summary>
internal enum PracticeOutcome
{
    /// <summary>The answer is blank, too long, or not in a form that the question accepts.</summary>
    Unreadable,
    Wrong,
    Right,
}

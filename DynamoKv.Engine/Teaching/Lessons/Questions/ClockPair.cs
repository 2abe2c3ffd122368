namespace DynamoKv.Engine.Lessons.Questions;

/// <summary>The clocks that a question compares. Their values are left out, because they hint at the answer.</summary>
internal sealed record ClockPair(string First, string Second);

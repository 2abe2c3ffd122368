using DynamoKv.Engine.Lessons.Checks;

namespace DynamoKv.Engine.Challenges;

/// <summary>One condition of a Break it challenge.</summary>
/// <param name="Text">The condition as a sentence, for the player's checklist.</param>
internal sealed record ChallengeGoal(string Text, LessonCheck Check);

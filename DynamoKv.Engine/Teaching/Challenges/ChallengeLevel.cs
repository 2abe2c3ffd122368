namespace DynamoKv.Engine.Challenges;

/// <summary>The difficulty of a challenge.</summary>
internal enum ChallengeLevel
{
    Easy,

    Medium,

    Hard,
}

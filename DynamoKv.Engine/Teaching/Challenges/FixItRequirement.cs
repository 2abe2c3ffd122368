namespace DynamoKv.Engine.Challenges;

/// <summary>A guarantee or a budget of a Fix it challenge.</summary>
/// <param name="Text">The requirement as a sentence, for the player's checklist.</param>
/// <param name="Assertion">The ID of the scenario assertion that checks it.</param>
internal sealed record FixItRequirement(string Text, string Assertion);

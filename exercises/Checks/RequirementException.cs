namespace DynamoKv.Exercises.Checks;

/// <summary>A solution does not meet a requirement of its exercise.</summary>
public sealed class RequirementException(string message) : Exception(message);

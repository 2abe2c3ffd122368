namespace DynamoKv.Engine.Grading;

/// <summary>Reports why an assignment or a submission cannot be graded. The message is for the teacher.</summary>
internal sealed class GradingException(string message) : Exception(message);

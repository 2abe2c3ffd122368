namespace DynamoKv.Engine.Lessons.Steps;

/// <summary>A technical term that a lesson introduced, with its definition.</summary>
internal sealed record LessonTerm(string Name, string Definition);

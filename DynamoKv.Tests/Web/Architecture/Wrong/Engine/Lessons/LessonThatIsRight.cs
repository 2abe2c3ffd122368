namespace DynamoKv.Tests.Architecture.Wrong.Engine.Lessons;

/// <summary>Layering test fixture: a teaching type with no dependencies.</summary>
internal sealed class LessonThatIsRight;

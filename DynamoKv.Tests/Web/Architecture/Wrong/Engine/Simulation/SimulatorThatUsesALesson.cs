using DynamoKv.Tests.Architecture.Wrong.Engine.Lessons;

namespace DynamoKv.Tests.Architecture.Wrong.Engine.Simulation;

/// <summary>Layering test fixture: a simulator type that deliberately depends on the teaching layer.</summary>
internal sealed class SimulatorThatUsesALesson
{
    public static LessonThatIsRight? Lesson => null;
}

using DynamoKv.Engine.Lessons;
using DynamoKv.Web.Sessions.Registry;

namespace DynamoKv.Web.Sessions.Library;

/// <summary>Creates interactive runs for lesson steps.</summary>
public static class LessonRunFactory
{
    /// <summary>Creates a run at the lesson player's current time and sets the step's playback speed.</summary>
    /// <exception cref="RunLimitException">The maximum number of runs is already open.</exception>
    public static IClusterSession Create(IRunRegistry registry, Lesson lesson, int step, LessonPlayer player)
    {
        var session = registry.Create(player.ToScenario(), null);
        session.Controls?.SetSpeed(lesson.Steps[step].Speed ?? lesson.Speed);
        session.Controls?.AdvanceTo(player.Run.Now);
        return session;
    }
}

using DynamoKv.Engine.Lessons;
using DynamoKv.Tests.Lessons;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Tests.Sessions.Simulation;

/// <summary>Checks the bundled lessons against the limit of a session's event log.</summary>
public sealed class LessonLogLimitTests
{
    [Theory]
    [MemberData(nameof(LessonDiagramTests.LessonNames), MemberType = typeof(LessonDiagramTests))]
    public void Full_length_lesson_stays_within_the_event_log_limit(string name)
    {
        var lesson = LessonFiles.Load(name);
        using var player = new LessonPlayer(lesson);
        player.Run.RunUntil(player.Run.Now + TimeSpan.FromMinutes(1));
        var first = player.Run.Log.Count;
        player.Run.RunUntil(player.Run.Now + TimeSpan.FromMinutes(1));

        Assert.Null(player.Run.StopReason);
        Assert.InRange(first + ((player.Run.Log.Count - first) * lesson.Minutes * lesson.Speed), 0, new SimulationOptions().MaxLogEntries);
    }
}

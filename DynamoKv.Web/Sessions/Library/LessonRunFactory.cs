using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Simulation;
using DynamoKv.Web.Sessions.Access;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.Sessions.Simulation;

namespace DynamoKv.Web.Sessions.Library;

/// <summary>Opens the runs that lessons and classes display, and keeps them identical to a player's run.</summary>
internal static class LessonRunFactory
{
    /// <summary>Creates a run of the lesson in the player's state, or at its start without a player.</summary>
    /// <exception cref="RunLimitException">The maximum number of runs is already open.</exception>
    public static IClusterSession Create(IRunRegistry registry, Lesson lesson, double speed, LessonPlayer? player = null)
    {
        var session = registry.Create(lesson.Scenario, seed: null);
        session.Controls?.SetSpeed(speed);
        if (player is not null)
        {
            TryFollow(session, player.Run);
        }

        return session;
    }

    /// <inheritdoc cref="SimulationSession.TryFollow"/>
    public static bool TryFollow(IClusterSession session, SimulationRun leader) =>
        AuthorizedRun.Unwrap(session) is SimulationSession simulation && simulation.TryFollow(leader);
}

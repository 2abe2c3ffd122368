using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Text;

namespace DynamoKv.Engine.Lessons.Checks;

/// <summary>
/// Replays the run with the same seed and actions but different settings, then evaluates a check.
/// </summary>
/// <param name="With">The settings to override, each a scenario path with a single value.</param>
/// <param name="That">The check that must pass in the replay.</param>
internal sealed record SameSeedCheck(ImmutableArray<SweepAxis> With, LessonCheck That) : LessonCheck
{
    /// <inheritdoc/>
    public override string Words =>
        $"in a replay with the same seed and {string.Join(" and ", With.Select(axis => $"{axis.Path} = {YamlFlowFormatter.Format(axis.Values[0])}"))}, {That.Words}";

    /// <inheritdoc/>
    public override bool RunsAgain => true;

    /// <inheritdoc/>
    public override CheckResult Look(LessonMoment moment) => CheckResult.Now(Replay(moment, replay => That.Look(replay).Holds), moment);

    internal override string Observe(LessonMoment moment) =>
        Replay(moment, replay => $"In the replay: {That.Observe(replay)}") ?? "The run cannot be replayed.";

    private T? Replay<T>(LessonMoment moment, Func<LessonMoment, T> look)
    {
        if (moment.Repeat() is not { } file)
        {
            return default;
        }

        using var runner = ScenarioReplay.RunUntil(SweepCells.Of(file with { Sweep = With, Repeat = 1 })[0].File, moment.Snapshot.Now, moment.Work);
        var since = moment.Since == 0 ? 0 : runner.Run.Log.Count(entry => entry.At <= moment.BeganAt);
        return look(LessonMoment.Of(runner, since) with { Work = moment.Work });
    }

    /// <inheritdoc/>
    public bool Equals(SameSeedCheck? other) => other is not null && That == other.That && With.SequenceEqual(other.With);

    /// <inheritdoc/>
    public override int GetHashCode() => That.GetHashCode();
}

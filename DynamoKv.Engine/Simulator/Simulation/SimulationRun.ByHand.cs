// The part of a run that does again what was done by hand.
namespace DynamoKv.Engine.Simulation;

public sealed partial class SimulationRun
{
    /// <summary>How many steps are taken between two reports of a run that goes on to where it was.</summary>
    public const int StepsBetween = 20_000;

    private int _nextByHand;
    private bool _isReplaying; // all that was done by hand comes from a list then

    /// <summary>How many of the scenario's lines of what was done by hand have had their time.</summary>
    public int ByHandDone => _nextByHand;

    /// <summary>
    /// Goes on to a step and a time that the same run has been at before: no event beyond that step is taken, even if
    /// it is due.
    /// </summary>
    /// <param name="step">How many steps it had taken.</param>
    /// <param name="now">What its clock said.</param>
    /// <param name="told">Is told every <see cref="StepsBetween"/> steps how many were taken, and may end it by throwing; null: nobody.</param>
    public void RunTo(long step, Instant now, Action<long>? told = null)
    {
        StepTo(step, told);
        while (StoppedBecause is null && _nextByHand < Scenario.ByHand.Length && Scenario.ByHand[_nextByHand] is var next
            && next.At <= now && (next.AfterStep ?? long.MaxValue) <= step)
        {
            DoByHand(next);
        }

        if (StoppedBecause is null && now > Now)
        {
            MoveTo(now);
        }
    }

    /// <summary>What is to be done before the next event; null: nothing.</summary>
    private HandAction? DueByHand() => _isReplaying || _nextByHand >= Scenario.ByHand.Length ? null : IfDue(Scenario.ByHand[_nextByHand]);

    private HandAction? IfDue(HandAction next)
    {
        var waits = _world.Queue.Count > 0 ? _world.Queue.NextTime : long.MaxValue;
        return waits > next.At.Microseconds || (waits == next.At.Microseconds && Steps >= next.AfterStep) ? next : null;
    }

    private void DoByHand(HandAction due)
    {
        _nextByHand++;
        if (due.At > Now)
        {
            MoveTo(due.At);
        }

        var action = Fresh(due.Action);
        if (ProblemWith(action) is null)
        {
            Apply(new Intervention(Now, Steps, action) { IsPlanned = true });
        }
        else
        {
            Remember();
        }
    }

    /// <summary>
    /// An action as it can be done now: a request with the next name of an operation, a command with the next number.
    /// </summary>
    public ScenarioAction Fresh(ScenarioAction action) => action switch
    {
        RequestAction request when _world.Nodes.Contains(request.Via) =>
            request with { Request = request.Request with { Operation = NextOperation(request.Via) } },
        CommandAction command => command with { Command = command.Command with { Number = NextCommand } },
        _ => action,
    };
}

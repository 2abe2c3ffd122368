// The part of the page that does what a lesson does by itself.
using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Acts;
using DynamoKv.Engine.Simulation;
using DynamoKv.Web.Components.Panels;
using DynamoKv.Web.Components.Viewing;
using Microsoft.AspNetCore.Components;

namespace DynamoKv.Web.Components.Pages;

public abstract partial class RunPage
{
    private IClusterSession? _forked; // where an act from here goes on
    private int _shows; // how many runs were on show that did not go on with the one before

    [Inject]
    private protected RunContexts Known { get; set; } = null!;

    /// <summary>The run as it is on show, for what a lesson checks.</summary>
    /// <param name="since">The number of the last entry before what counts.</param>
    private protected LessonMoment MomentSince(long since) =>
        new(new ReadOnDemand(Session, (int)State.Cursor), since, State.Snapshot, Session.PlacementAt(State.Cursor), Session.Options)
        {
            PlacementAt = Session.PlacementAt,
        };

    /// <summary>
    /// Does what belongs to a bet, at the newest moment and before everybody's eyes. False: another run is on show by now,
    /// or none, and the rest is not for that one.
    /// </summary>
    /// <param name="acts">What is done.</param>
    /// <param name="lingers">For how long, by the clock on the wall, the page looks at what came of it, asked once it has come.</param>
    private protected async Task<bool> PerformAsync(IReadOnlyCollection<LessonAct> acts, Func<TimeSpan>? lingers = null)
    {
        GoToNow();
        var run = _shows;
        await TryAsync(async () =>
        {
            foreach (var act in acts)
            {
                if (run != _shows)
                {
                    return null;
                }

                await DoAsync(act);
            }

            await Task.Delay(lingers?.Invoke() ?? default, Time, Stopping);
            return acts;
        });
        return run == _shows && !_stopping.IsOver;
    }

    private Task DoAsync(LessonAct act) => act switch
    {
        LessonAct.Ask ask => AskAsync(ask),
        LessonAct.Act { Action: CommandAction command } => Session.SendCommandAsync(command.Node, command.Command, Stopping),
        LessonAct.Act done when NeedlessAct.Is(done.Action, Session.Current.Head) => Task.CompletedTask,
        LessonAct.Act done => Do(() => Session.Controls?.Apply(done.Action)),
        LessonAct.Wait wait => WaitAsync(wait.Time),
        _ => throw new InvalidOperationException($"The action '{act}' is not supported on this page."),
    };

    private async Task AskAsync(LessonAct.Ask ask)
    {
        var isStudent = ask.Client == LessonAct.Student;
        var others = Known.Of(Session).Others;
        var known = isStudent ? Contexts.Of(ask.Key) : others.Of(ask.Client, ask.Key);
        var response = await EnterAsync(ask.Via ?? FirstUp(), ask.ToRequest(default, known));
        if (isStudent)
        {
            Contexts.Learn(ask.Key, response);
        }
        else
        {
            others.Learn(ask.Client, ask.Key, response);
        }
    }

    private NodeId? FirstUp() => Session.Current.Head.Nodes.Values.FirstOrDefault(node => node.Condition == NodeCondition.Up)?.Id;

    /// <summary>Waits until so much time has passed in the cluster, at the speed that was chosen.</summary>
    private async Task WaitAsync(TimeSpan time)
    {
        var until = Session.Now + time;
        using var awake = Session.KeepAwake();
        await foreach (var tick in Session.WatchAsync(Stopping))
        {
            if (tick.Playback.Now >= until || tick.Playback.StoppedBecause is not null)
            {
                return;
            }
        }
    }
}

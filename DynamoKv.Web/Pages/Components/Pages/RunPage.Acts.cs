// The part of the page that does what a person asks for.
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Engine.Simulation;
using DynamoKv.Web.Components.Panels;
using DynamoKv.Web.Components.Shared;
using MudBlazor;

namespace DynamoKv.Web.Components.Pages;

public abstract partial class RunPage
{
    /// <summary>Plays when paused, pauses when playing.</summary>
    protected void Toggle()
    {
        Viewer.Toggle();
        ShowMoment();
    }

    /// <summary>One entry on.</summary>
    protected void StepForward() => Try(() =>
    {
        Viewer.StepForward();
        ShowMoment();
    });

    /// <summary>One entry back.</summary>
    protected void StepBack()
    {
        Viewer.StepBack();
        ShowMoment();
    }

    /// <summary>To an entry, paused.</summary>
    public void Seek(long number)
    {
        Viewer.Seek(number);
        ShowMoment();
    }

    /// <summary>To the newest moment, playing.</summary>
    protected void GoToNow()
    {
        Viewer.GoToNow();
        ShowMoment();
    }

    /// <summary>To a speed.</summary>
    protected void SetSpeed(double speed) => Try(() =>
    {
        if (Session.Controls is { } controls)
        {
            controls.SetSpeed(speed);
        }
        else
        {
            Viewer.SetReplaySpeed(speed);
        }
    });

    /// <summary>Does something to the cluster at the moment on show.</summary>
    public void Act(ScenarioAction action) => ActAll([action]);

    /// <summary>Does several things to the cluster at the moment on show, at once.</summary>
    private protected void ActAll(ImmutableArray<ScenarioAction> actions) => Start(async () =>
    {
        foreach (var action in actions)
        {
            Refuse(ActKinds.Of(action));
        }

        var (moment, place) = (State.Cursor, await PlaceToActAsync());
        foreach (var action in actions.Where(action => !NeedlessAct.Is(action, place.Session.Current.Head)))
        {
            place.Session.Controls?.Apply(action);
        }

        PlayOn(place);
        GoTo(place, moment);
    });

    /// <summary>Why an act is not to be done on this page now, in a sentence; null: it may be.</summary>
    private protected virtual string? WhyNotDo(ActKind kind) => null;

    /// <exception cref="InvalidOperationException">When the page allows none of these; the message says why.</exception>
    private void Refuse(ImmutableArray<ActKind> kinds)
    {
        if (kinds.All(kind => WhyNotDo(kind) is not null))
        {
            throw new InvalidOperationException(WhyNotDo(kinds[0]));
        }
    }

    /// <summary>Reads a key through the form; null: there was no answer.</summary>
    protected Task<ClientResponse?> ReadAsync(Key key) =>
        Form?.ReadAsync(key) ?? Task.FromResult<ClientResponse?>(null);

    /// <summary>Asks the cluster as a client; null: the page was left.</summary>
    public Task<ClientResponse?> SubmitAsync(NodeId? via, ClientRequest request) =>
        SubmitAsync(via, request, named: null);

    /// <summary>The same, for a page that follows the request: it hears its name before anything comes of it.</summary>
    private protected async Task<ClientResponse?> SubmitAsync(NodeId? via, ClientRequest request, Action<OperationId>? named)
    {
        Refuse([ActKinds.Of(request.Kind)]);
        return await EnterAsync(via, request, named);
    }

    /// <summary>The same for the page itself, whatever it allows a person.</summary>
    private protected async Task<ClientResponse> EnterAsync(NodeId? via, ClientRequest request, Action<OperationId>? named = null)
    {
        var (moment, place) = (State.Cursor, await PlaceToActAsync());
        PlayOn(place);
        GoTo(place, moment);
        var answer = await place.Session.SubmitAsync(via, request, Name, _stopping.Token); // a page always watches
        _own = (place.Session.Name, answer.Operation); // a real cluster names it only now
        return answer;

        void Name(OperationId operation)
        {
            _own = (place.Session.Name, operation);
            named?.Invoke(operation);
        }
    }

    /// <summary>Opens a fresh run of one's own.</summary>
    protected void OpenOwn() => Try(() => Navigation.NavigateTo(PathOf(Runs.Open(() => Registry.Create(null)))));

    /// <summary>
    /// While paused the address names the moment, so that it can be copied; while playing it names the run. An address
    /// that stands there already is not told again: it could bring back somebody who has just followed a link.
    /// </summary>
    protected void ShowMoment()
    {
        FollowStory();
        var address = State.IsPlaying ? Address() : LinkTo(State.Cursor);
        if (!IsLeft && Navigation.ToAbsoluteUri(address).AbsoluteUri != Bar.Newest)
        {
            Bar.Show(address);
        }
    }

    private void GoTo(ActionPlace place, long moment)
    {
        if (place.IsFork)
        {
            SayForked(moment);
            Navigation.NavigateTo(ForkAddress(place.Session));
        }
        else
        {
            ShowMoment();
        }
    }

    /// <summary>Asks for what may be refused or stay without an answer, and says so; null: it was.</summary>
    protected async Task<T?> TryAsync<T>(Func<Task<T?>> ask)
        where T : class
    {
        try
        {
            return await ask();
        }
        catch (OperationCanceledException)
        {
            if (!_stopping.IsOver)
            {
                Notices.Add(PlayText.CopyGivenUp, Severity.Info); // else the page was left
            }

            return null;
        }
        catch (Exception refused) when (Refusals.Covers(refused))
        {
            Notices.Add(TextTemplate.Fill(PlayText.RunFailed, LoggedText.ForDisplay(refused.Message)), Severity.Warning);
            return null;
        }
    }

    /// <summary>Does what may be refused, and says so when it was.</summary>
    protected void Try(Action act)
    {
        try
        {
            act();
        }
        catch (Exception refused) when (Refusals.Covers(refused))
        {
            Notices.Add(TextTemplate.Fill(PlayText.RunFailed, LoggedText.ForDisplay(refused.Message)), Severity.Warning);
        }
    }
}

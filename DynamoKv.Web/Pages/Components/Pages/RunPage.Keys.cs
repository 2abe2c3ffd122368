// The part of the page that answers to keys.
using DynamoKv.Engine.Simulation;
using DynamoKv.Web.Components.Panels;
using DynamoKv.Web.Components.Viewing;
using Microsoft.AspNetCore.Components;
using Microsoft.JSInterop;
using MudBlazor;

namespace DynamoKv.Web.Components.Pages;

public abstract partial class RunPage
{
    /// <summary>The keys in force.</summary>
    [CascadingParameter]
    public KeyboardMap Keys { get; set; } = KeyboardMap.Standard;

    /// <summary>A key of the table was pressed outside of any field.</summary>
    [JSInvokable]
    public async Task OnKeyAsync(string key)
    {
        var act = Keys.Find(key);
        if (act == KeyboardAct.Help)
        {
            Frame?.ShowHelp();
        }
        else if (act == KeyboardAct.Escape)
        {
            Frame?.HideHelp();
            LetGo();
        }
        else if (act is { } known && _viewer is not null)
        {
            await ActOnKeyAsync(known, key);
            StateHasChanged();
        }
    }

    /// <summary>What a key does on this page; those that only other pages have do nothing.</summary>
    protected virtual Task ActOnKeyAsync(KeyboardAct act, string key) => act switch
    {
        KeyboardAct.Partition => FocusAsync(FaultPanel.PartitionFieldId),
        KeyboardAct.Link => FocusAsync(FaultPanel.NetworkFieldId),
        KeyboardAct.Put => FocusAsync(RequestPanel.ValueFieldId),
        KeyboardAct.Get or KeyboardAct.Search => FocusAsync(RequestPanel.KeyFieldId),
        KeyboardAct.PlayPause => Do(Toggle),
        KeyboardAct.StepBack => Do(StepBack),
        KeyboardAct.StepForward => Do(StepForward),
        KeyboardAct.ToStart => Do(() => Seek(0)),
        KeyboardAct.ToNow => Do(GoToNow),
        KeyboardAct.Slower => Do(() => SetSpeed(SpeedLadder.Slower(State.Speed))),
        KeyboardAct.Faster => Do(() => SetSpeed(SpeedLadder.Faster(State.Speed))),
        KeyboardAct.Table => Do(ToggleTable),
        KeyboardAct.Crash => Do(() => ActOnNode(NodeActs.CrashOrRestart)),
        KeyboardAct.PauseNode => Do(() => ActOnNode(NodeActs.PauseOrResume)),
        _ => Task.CompletedTask,
    };

    /// <summary>Does something to the chosen node; without one, and where nothing can be done, it is said.</summary>
    protected void ActOnNode(Func<NodeView, ScenarioAction> choose)
    {
        if (!MayActByKey())
        {
            return;
        }

        if (Chosen.Node is { } id && State.Snapshot.Nodes.TryGetValue(id, out var node))
        {
            Act(choose(node));
        }
        else
        {
            Notices.Add(FaultText.ChooseFirst, Severity.Info);
        }
    }

    /// <summary>Whether a simulation is on show that can be acted on; if not, it is said why.</summary>
    private protected bool MayActByKey()
    {
        if (!CanAct)
        {
            Notices.Add(Session.Limits.Faults ?? FaultText.NoControls, Severity.Warning);
        }

        return CanAct;
    }

    /// <summary>Puts the focus on a field: whether it is there.</summary>
    protected Task<bool> FocusAsync(string id) => AskPageAsync("focusOn", id);

    /// <summary>Shows the page from its top again, with the focus on what has begun there.</summary>
    private protected Task<bool> BeginAtAsync(string id) => AskPageAsync("beginAt", id);

    /// <summary>Moves the page until something is in view.</summary>
    private protected Task<bool> BringAsync(string id) => AskPageAsync("bring", id);

    /// <summary>Moves the page until a picture is in view, where it is far below or above what tells of it. False: it was near enough.</summary>
    private protected Task<bool> ShowPictureAsync(string id) => AskPageAsync("showPicture", id);

    private async Task<bool> AskPageAsync(string what, string id) => await _page.AskModuleAsync(what, id) ?? false;

    /// <summary>Does it at once.</summary>
    protected static Task Do(Action act)
    {
        act();
        return Task.CompletedTask;
    }
}

using DynamoKv.Engine.Lessons.Acts;
using DynamoKv.Engine.Simulation;
using DynamoKv.Web.UI.Player.Commands;
using DynamoKv.Web.UI.Views;

namespace DynamoKv.Web.UI.Course.Challenges;

/// <summary>Turns the actions of views and lesson controls into moves, instead of applying them to the run.</summary>
/// <param name="page">Handles selection and playback.</param>
/// <param name="session">The game, or null if the challenge has no moves.</param>
internal sealed class ChallengeViewHost(IViewHost page, BreakItSession? session) : IViewHost
{
    public void Select(Selection selection) => page.Select(selection);

    public void Seek(long eventNumber) => page.Seek(eventNumber);

    public void ToggleSpacing() => page.ToggleSpacing();

    public string GetEventUrl(long eventNumber) => page.GetEventUrl(eventNumber);

    public void ApplyAction(ScenarioAction action) => TryApply(action);

    public Task ApplyFaultActionAsync(ScenarioAction action) => Task.FromResult(TryApply(action));

    public Task<bool> SendCommandAsync(NodeId node, NodeCommand command) =>
        Task.FromResult(TryApply(new CommandAction(node, command)));

    /// <summary>Sends a membership command, and then starts the node that it adds, if any.</summary>
    public void Execute(PanelCommandRequest request)
    {
        // A submission records a commit without its plan ID, and must replay exactly. Only the player stages changes.
        var command = request.Command is NodeCommand.CommitPlan commit
            ? commit with { PlanId = null }
            : request.Command;
        if (TryApply(new CommandAction(request.Target, command)) && request.NodeToStart is { } added)
        {
            TryApply(new StartNodeAction(added));
        }
    }

    public Task<ClientResponse?> SendRequestAsync(NodeId? via, ClientRequest request)
    {
        if (session is null)
        {
            return Task.FromResult<ClientResponse?>(null);
        }

        var move = new LessonAct.Ask(session.Client, request.Kind, request.Key)
        {
            Via = via,
            Options = request.Options,
            Value = request is ClientRequest.Put put ? Encoding.UTF8.GetString(put.Content.Value.Span) : "",
            HasContext = request is not (ClientRequest.Put { Context: null } or ClientRequest.Delete { Context: null }),
        };
        return Task.FromResult(session.Play(move) is { } refusal
            ? new ClientResponse.Refused(default, via.GetValueOrDefault(), Participation.None, refusal)
            : session.FindLastRequest()?.Response);
    }

    private bool TryApply(ScenarioAction action) =>
        session is not null && session.Play(new LessonAct.Act(action)) is null;
}

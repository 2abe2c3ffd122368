// The part of the page that commands nodes, as an administrator does.
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Engine.Simulation;
using DynamoKv.Web.Components.Panels;
using DynamoKv.Web.Components.Shared;
using MudBlazor;

namespace DynamoKv.Web.Components.Pages;

public abstract partial class RunPage
{
    /// <summary>A node is to deliver what it keeps.</summary>
    protected async Task DeliverAsync(HintLine line) => await CommandAsync(line.Holder, new NodeCommand.DeliverHints(default, line.Target));

    /// <summary>A node is commanded, and a newcomer started.</summary>
    protected async Task OrderAsync(NodeOrder order)
    {
        if (await CommandAsync(order.At, order.Command) && order.Start is { } newcomer && Session.Controls is not null && !Session.Current.Head.Nodes.ContainsKey(newcomer))
        {
            Act(new StartNodeAction(newcomer));
        }
    }

    /// <summary>Asks a node and tells what it says. True when it did it.</summary>
    public async Task<bool> CommandAsync(NodeId node, NodeCommand command)
    {
        try
        {
            Refuse([ActKinds.Of(command)]);
            var (moment, place) = (State.Cursor, await PlaceToActAsync());
            PlayOn(place);
            GoTo(place, moment);
            return Tell(node, await place.Session.SendCommandAsync(node, command, _stopping.Token));
        }
        catch (OperationCanceledException)
        {
            return false; // the page was left
        }
        catch (Exception refused) when (Refusals.Covers(refused))
        {
            Notices.Add(TextTemplate.Fill(PlayText.RunFailed, LoggedText.ForDisplay(refused.Message)), Severity.Warning);
            return false;
        }
    }

    private bool Tell(NodeId node, CommandAnswer answer)
    {
        if (answer is CommandAnswer.Refused refused)
        {
            Notices.Add(TextTemplate.Fill(ClusterText.CommandRefused, node, LoggedText.ForDisplay(refused.Reason)), Severity.Warning);
            return false;
        }

        var message = answer switch
        {
            CommandAnswer.Done done => done.Message,
            CommandAnswer.PlanShown shown => shown.Message,
            CommandAnswer.Compared compared => RepairText.Of(compared.Comparison),
            _ => string.Empty,
        };
        Notices.Add(TextTemplate.Fill(ClusterText.CommandDone, node, message), Severity.Info);
        return true;
    }
}

using DynamoKv.Engine.Simulation;

namespace DynamoKv.Web.RealRuns.Faults;

/// <summary>The periods in which the client cuts of a timeline are active.</summary>
internal sealed class ClientCutSchedule(ImmutableArray<FaultStep> steps, Instant end) : IClientCuts
{
    private readonly ImmutableArray<(ClientCutAction Cut, Instant From, Instant To)> _periods =
    [
        .. from step in steps.Index()
           let cut = step.Item.Action as ClientCutAction
           where cut is not null
           let heal = steps.Skip(step.Index).FirstOrDefault(later => later.Action == new HealAction(cut.Fault))
           select (cut, step.Item.At, heal?.At ?? end),
    ];

    public Instant? FindCutEnd(string? client, NodeId node, bool isResponse, Instant at)
    {
        foreach (var (cut, from, to) in _periods)
        {
            if (from <= at && at < to && cut.IsOfAnswers == isResponse && cut.Nodes.Contains(node)
                && (cut.Clients.IsEmpty || (client is not null && cut.Clients.Contains(client))))
            {
                return to;
            }
        }

        return null;
    }
}

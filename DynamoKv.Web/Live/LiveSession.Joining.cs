// The part of a live session that looks at a node before it joins.
using System.Text.Json;
using DynamoKv.Engine.Networking;
using DynamoKv.Web.Live.Members;
using DynamoKv.Web.Sessions.Codec;

namespace DynamoKv.Web.Live;

internal sealed partial class LiveSession
{
    /// <summary>Who joins by a command, and where it is to run.</summary>
    private IEnumerable<(NodeId Node, string Address)> Newcomers(NodeId at, NodeCommand command) => command switch
    {
        NodeCommand.StageJoin join => [(join.Node, join.Address)],
        NodeCommand.ForgetMember { By: { } by } => [(by.Node, by.Address)],
        NodeCommand.ShowPlan or NodeCommand.CommitPlan when Inspect(at)?.Membership.Plan is { } plan =>
            plan.Staged.Where(record => record.Phase == MemberPhase.Joining).Select(record => (record.Id, record.Address)),
        _ => [],
    };

    /// <summary>Asks an address who is there. A join that nobody answers to holds up every later change.</summary>
    private async Task<Newcomer> LookAtAsync(NodeId node, string address, CancellationToken cancellation)
    {
        if (_questions is not ISeedQuestions seeds)
        {
            return default;
        }

        MemberAccount account;
        try
        {
            var answer = await seeds.AskAsync(address, PeerSubjects.Account, LiveJson.Write(new NothingAsked()), cancellation);
            account = LiveJson.Read<PeerReply<MemberAccount>>(answer).Unwrap(node);
        }
        catch (SeedSilentException silent)
        {
            return new Newcomer(
                null,
                $"{silent.Message} The join and all later cluster changes will wait until {node} responds at that address. "
                + $"Start {node} with --no-join.");
        }
        catch (Exception unclear) when (unclear is JsonException || (IsSilence(unclear) && !cancellation.IsCancellationRequested))
        {
            return default; // somebody is there, and can't say more now
        }

        return new Newcomer(account.Said.Self == node ? ForeignCluster(node, account)
            : $"The node at {address} is {account.Said.Self}, not {node}. Specify the address where {node} is running.", null);
    }

    /// <summary>
    /// Two clusters that become one mix their keys, and members that nobody meant to have come along.
    /// </summary>
    private string? ForeignCluster(NodeId node, MemberAccount account)
    {
        var (said, isMember) = (account.Said, account.Rings is not null);
        var own = Inspect(_host.Id)?.Membership.Members.Select(member => member.Record.Id).ToHashSet() ?? [_host.Id];
        var others = said.Membership.Present.Select(member => member.Record.Id).Where(other => other != node && other != said.Self).ToArray();
        var keys = said.Store.Keys;
        if (others.Any(own.Contains) || (others.Length == 0 && (keys == 0 || !isMember)))
        {
            return null;
        }

        var what = others.Length > 0 ? $"with {string.Join(", ", others)}" : keys == 1 ? "with 1 key" : string.Create(CultureInfo.InvariantCulture, $"with {keys:N0} keys");
        return $"{node} already belongs to a separate cluster {what}, so adding it would merge the two clusters. "
            + $"Stop {node}, then restart it with an empty data folder and --seeds.";
    }

    /// <summary>What was found where a node is to join from.</summary>
    /// <param name="Refusal">Why it can't; null: nothing speaks against it.</param>
    /// <param name="Warning">What will happen; null: nothing that anybody has to know.</param>
    private readonly record struct Newcomer(string? Refusal, string? Warning);
}

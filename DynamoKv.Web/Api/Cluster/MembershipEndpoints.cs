using DynamoKv.Engine.Projections;
using DynamoKv.Web.Api.Http.Bodies;
using DynamoKv.Web.Api.Http.OpenApi;
using DynamoKv.Web.Sessions.Monitoring;

namespace DynamoKv.Web.Api.Cluster;

/// <summary>Maps the POST /cluster routes: join, leave, plan, commit and clear.</summary>
internal static class MembershipEndpoints
{
    private const string StagedChangeNote =
        " The change takes effect only after POST cluster/commit. If you omit 'via', the request goes to the member "
        + "that already stores planned changes or, if there is none, to the first member that is up.";

    private static readonly QueryParameter PlanId = new("plan", ApiValueKind.Text,
        "The ID of the plan that you reviewed. If the plan has changed since then, nothing is committed. By default, "
        + "all planned changes are committed, including those of other operators.");

    public static readonly QueryParameter GiveUp = new("give_up", ApiValueKind.Text,
        "The leaving members whose hints and unreplicated rows may be given up if they do not respond, separated by "
        + "commas. Copy them from 'gives_up' in the plan. The change waits for any other member. Default: none, "
        + "except that a simulation gives up all of them unless 'plan' is set.");

    public static void Map(IEndpointRouteBuilder routes)
    {
        routes.MapApi("POST", "/cluster/join", JoinAsync, ApiQueryParameters.PlannerNode)
            .Describe<MembershipAnswer>(ApiTag.Membership, "planJoin", "Plan a join",
                "Plans the addition of a new node to the cluster. The fields \"node_id\" and \"address\" are "
                + "required, and \"tokens\" and \"rack\" are optional. By default, the new node uses its own "
                + "settings, or else gets the same number of ring tokens as an existing member. "
                + "For a joining node that does not respond, the request plans a correction of its address. "
                + "In a simulation, this request also starts the node." + StagedChangeNote,
                400, 404, 409, 415, 503, 504)
            .WithMetadata(RequestBodyMetadata.Required(
                ("node_id", ApiValueKind.Text), ("address", ApiValueKind.Text), ("tokens", ApiValueKind.Number),
                ("rack", ApiValueKind.Text))
                .WithRequiredFields("node_id", "address"));
        routes.MapApi("POST", "/cluster/leave", LeaveAsync, ApiQueryParameters.PlannerNode)
            .Describe<MembershipAnswer>(ApiTag.Membership, "planLeave", "Plan a leave",
                "Plans the decommissioning of the member specified by \"node_id\". The member transfers its keys to "
                + "other members before it leaves." + StagedChangeNote, 400, 404, 409, 415, 503, 504)
            .WithMetadata(RequestBodyMetadata.Required(("node_id", ApiValueKind.Text))
                .WithRequiredFields("node_id"));
        routes.MapApi("POST", "/cluster/plan", GetPlanAsync, ApiQueryParameters.PlannerNode)
            .Describe<PlanAnswer>(ApiTag.Membership, "getPlan", "Show the plan",
                "Returns each node's share of the keys before and after the planned change, and the data that would "
                + "move. On real nodes, it also estimates each member's disk space, and the message warns if a member "
                + "could fill or its space is unknown.",
                400, 404, 409, 503, 504);
        routes.MapApi("POST", "/cluster/commit", CommitAsync, ApiQueryParameters.PlannerNode, PlanId, GiveUp)
            .Describe<MembershipAnswer>(ApiTag.Membership, "commitPlan", "Commit the plan",
                "Applies all planned membership and quorum changes. If the plan cannot be applied, nothing changes, "
                + "and the response is 409 with the reason.", 400, 404, 409, 503, 504);
        routes.MapApi("POST", "/cluster/clear", ClearAsync, ApiQueryParameters.PlannerNode)
            .Describe<MembershipAnswer>(ApiTag.Membership, "clearPlan", "Clear the plan",
                "Discards the planned changes without applying them. Without 'via', the plans on all reachable "
                + "members are cleared, and \"unreachable\" lists any other members. A change that is already "
                + "committed continues, and the message says so.",
                400, 404, 409, 503, 504);
    }

    /// <summary>Stages a join. In a simulation, also starts the node if it does not exist yet.</summary>
    public static async Task<(NodeId At, string Message)> StageJoinAsync(ApiRequestContext call)
    {
        var request = await JoinNodeRequest.ReadAsync(call);
        var planner = SelectPlanner(call);
        var known = call.Session.GetNodeStatus(planner)?.Membership.Members.FirstOrDefault(member => member.Record.Id == request.Node)?.Record;
        var staged = call.Session.GetNodeStatus(planner)?.Membership.Plan?.Staged ?? [];
        if (known is { Phase: not MemberPhase.Removed } && request.MatchesAddress(call.Session, known.Address))
        {
            if (known.Phase == MemberPhase.Leaving || staged.Any(record => record.Id == known.Id))
            {
                throw new ApiException(StatusCodes.Status409Conflict,
                    $"Node {request.Node} is leaving, or is planned to leave. Clear the plan if it is not committed, "
                    + "or add the node again after it has left.");
            }

            JoinNodeRequest.RequireSameLayout(known, request.HasDefaultTokens ? null : request.Tokens, request.Rack);
            return (planner, $"Node {request.Node} is already a member at this address. Nothing was changed.");
        }

        if (request.FindAddressOwner(call.Session, staged) is { } addressOwner)
        {
            throw new ApiException(StatusCodes.Status409Conflict,
                $"The address {InputExcerpt.Truncate(request.Address)} already belongs to node {addressOwner}. Specify the address of node "
                + $"{request.Node}.");
        }

        // A request for a node that is already joining corrects its address.
        var joining = known?.Phase == MemberPhase.Joining ? known : null;
        if (joining is null)
        {
            RejectIfChangeInProgress(call, planner, leaving: null);
        }

        var tokens = request.HasDefaultTokens ? joining?.Tokens ?? request.Tokens : request.Tokens;
        var rack = request.Rack ?? joining?.Rack;
        var join = new NodeCommand.StageJoin(default, request.Node, request.Address, tokens, rack)
        {
            HasDefaultTokens = request.HasDefaultTokens,
        };
        var response = await AdminCommandSender.SendAsync(call, planner, join);
        request.StartSimulatedNode(call.Session);
        return (planner, AdminCommandSender.FormatMessage(response));
    }

    public static async Task<(NodeId At, string Message)> StageLeaveAsync(ApiRequestContext call)
    {
        var node = call.ResolveNode((await AdminRequestBody.ReadAsync(call, "node_id")).GetRequiredString("node_id"));
        var planner = SelectPlanner(call, excluded: node);
        RejectIfChangeInProgress(call, planner, node);
        return (planner, AdminCommandSender.FormatMessage(await AdminCommandSender.SendAsync(call, planner, new NodeCommand.StageLeave(default, node))));
    }

    /// <summary>The error lists the nodes that block the membership change in progress.</summary>
    private static void RejectIfChangeInProgress(ApiRequestContext call, NodeId planner, NodeId? leaving)
    {
        if (call.Session.Mode != SessionMode.Live || call.Session.GetNodeStatus(planner)?.Membership is not { WaitingFor: { IsEmpty: false } waiting } known)
        {
            return;
        }

        var unresponsive = known.Members.Where(member => waiting.Contains(member.Record.Id) && member.Status is PeerStatus.Down or PeerStatus.Unknown).ToList();
        var canLeave = known.Members.Any(member => member.Record.Id == leaving && (member.Record.Phase == MemberPhase.Joining || unresponsive.Contains(member)));
        if (!canLeave && known.Plan is null)
        {
            throw new ApiException(StatusCodes.Status409Conflict,
                $"Another membership change is in progress and is waiting for {string.Join(", ", waiting)}. Retry "
                + "after it completes."
                + (unresponsive.Count == 0 ? "" :
                    $" Node {unresponsive[0].Record.Id} is not responding. Start it, or use 'replace' or 'forget' if "
                    + "it is permanently lost."));
        }
    }

    public static MembershipAnswer BuildResponse(ApiRequestContext call, NodeId planner, string message)
    {
        var plan = call.Session.GetNodeStatus(planner)?.Membership.Plan;
        var givesUp = Review(call, planner, plan).Consent;
        var info = BuildPlanInfo(call, planner, plan, givesUp, ForecastDisks(call, planner, plan));
        return new(message, ClusterEndpoints.GetCluster(call), info);
    }

    private static PlanInfo? BuildPlanInfo(
        ApiRequestContext call, NodeId planner, MembershipPlan? plan, PlanConsent givesUp, DiskForecast? disks)
    {
        var info = MembershipDtoMapper.BuildPlanInfo(call.Session, planner, plan, givesUp);
        return info is null ? null : info with
        {
            IsUpperBound = call.Session.GetNodeStatus(planner)?.Placement?.Next is null ? null : true,
            Disks = disks?.Members.Select(MembershipDtoMapper.BuildDiskInfo).ToList(),
        };
    }

    private static async Task<IResult> JoinAsync(ApiRequestContext call)
    {
        var (planner, message) = await StageJoinAsync(call);
        return JsonBodyResult.Create(BuildResponse(call, planner, message));
    }

    private static async Task<IResult> LeaveAsync(ApiRequestContext call)
    {
        var (planner, message) = await StageLeaveAsync(call);
        return JsonBodyResult.Create(BuildResponse(call, planner, message));
    }

    private static async Task<IResult> GetPlanAsync(ApiRequestContext call)
    {
        var planner = SelectPlanner(call);
        var response = await AdminCommandSender.SendAsync(call, planner, new NodeCommand.ShowPlan(default));
        var plan = (response as CommandAnswer.PlanShown)?.Plan;
        var shortage = plan?.Quorum?.GetShortageWarning(
            call.Session.Ring.Members.Length + plan.Staged.Sum(record => record.Phase == MemberPhase.Joining ? 1 : -1));
        var (review, disks) = (Review(call, planner, plan), ForecastDisks(call, planner, plan));
        return JsonBodyResult.Create(new PlanAnswer(
            JoinLines(AdminCommandSender.FormatMessage(response), shortage, disks?.Warning, review.Warning),
            BuildPlanInfo(call, planner, plan, review.Consent, disks), call.UnixTimeNow));
    }

    private static async Task<IResult> CommitAsync(ApiRequestContext call)
    {
        var planId = call.Query.GetText(PlanId.Name);
        if (planId is not null && !MembershipPlanId.IsWellFormed(planId))
        {
            throw ApiException.BadRequest(
                $"'{InputExcerpt.Truncate(planId)}' is not a plan ID. Use the {MembershipPlanId.Length} characters "
                + "in the 'id' field of the plan.");
        }

        var commit = CreateCommit(call) with { PlanId = planId };
        return await SendCommitAsync(call, SelectPlanner(call), commit);
    }

    /// <summary>Returns a commit that gives up the data of only those real members that the request names.</summary>
    /// <remarks>The consent is explicit even if it is empty, because a node treats its absence as unlimited.</remarks>
    public static NodeCommand.CommitPlan CreateCommit(ApiRequestContext call) => new(default)
    {
        Consent = ReadConsent(call) ?? (call.Session.Mode == SessionMode.Live ? PlanConsent.None : null),
    };

    public static async Task<IResult> SendCommitAsync(
        ApiRequestContext call, NodeId planner, NodeCommand.CommitPlan commit)
    {
        var plan = call.Session.GetNodeStatus(planner)?.Membership.Plan;
        var preview = plan is null ? null : plan with { WithoutConsent = plan.Leaving.RemoveAll(commit.MayGiveUp) };
        var warning = JoinLines(ForecastDisks(call, planner, plan)?.Warning, Review(call, planner, preview).Warning);
        var response = await AdminCommandSender.SendAsync(call, planner, commit);
        var message = JoinLines(AdminCommandSender.FormatMessage(response), warning);
        return JsonBodyResult.Create(BuildResponse(call, planner, message));
    }

    private static PlanConsent? ReadConsent(ApiRequestContext call) => call.Query.GetText(GiveUp.Name) is { } names
        ? PlanConsent.Parse(names) ?? throw ApiException.BadRequest(
            $"'{InputExcerpt.Truncate(names)}' is not a list of node names. Use the names in the 'gives_up' field of "
            + "the plan, separated by commas.")
        : null;

    private static PlanReview Review(ApiRequestContext call, NodeId planner, MembershipPlan? plan) =>
        plan is null ? PlanReview.None : ChangeWarnings.Review(call.Session, call.Session.GetNodeStatus(planner), plan);

    private static DiskForecast? ForecastDisks(ApiRequestContext call, NodeId planner, MembershipPlan? plan) =>
        DiskForecast.Create(call.Session, call.Session.GetNodeStatus(planner), plan);

    public static string JoinLines(params string?[] lines) =>
        string.Join('\n', lines.Where(line => !string.IsNullOrEmpty(line)));

    private static async Task<IResult> ClearAsync(ApiRequestContext call)
    {
        var members = call.GetViaNode() is null ? await QueryMembersAsync(call) : [];
        var planners = members.Where(member => member.Status?.Membership.Plan is not null)
            .Select(member => member.Node).ToList();
        if (planners is [])
        {
            planners.Add(SelectPlanner(call));
        }

        var messages = new List<string>();
        foreach (var member in planners)
        {
            messages.Add(AdminCommandSender.FormatMessage(await AdminCommandSender.SendAsync(call, member, new NodeCommand.ClearPlan(default))));
        }

        var newest = members.Select(member => member.Status).Append(call.Session.GetNodeStatus(planners[0]))
            .MaxBy(status => status?.Placement?.Epoch);
        if (newest?.Placement?.Next is not null)
        {
            messages.Add("A change that was committed earlier is still in progress, and clearing does not cancel it.");
        }

        string[] unreachable = [.. members.Where(member => member.Status is null).Select(member => member.Node.Value)];
        var response = BuildResponse(call, planners[0], string.Join(' ', messages));
        return JsonBodyResult.Create(response with { Unreachable = unreachable is [] ? null : unreachable });
    }

    /// <summary>Bypasses the cached statuses, which can miss a new plan or a member that has just stopped.</summary>
    private static Task<(NodeId Node, NodeSnapshot? Status)[]> QueryMembersAsync(ApiRequestContext call)
    {
        var members = call.Session.Ring.Members.Select(member => member.Id)
            .Union(GetRunningMembers(call).Select(member => member.Self)).Order();
        return Task.WhenAll(members.Select(
            async node => (node, await call.Session.QueryNodeStatusAsync(node, call.CancellationToken))));
    }

    /// <summary>
    /// Selects the node that receives a membership command. Prefers the "via" node, then a node that already has a plan
    /// (to avoid a second plan), then the local node, and finally the first running member.
    /// </summary>
    /// <exception cref="ApiException">Several members have a plan.</exception>
    public static NodeId SelectPlanner(ApiRequestContext call, NodeId? excluded = null)
    {
        if (call.GetViaNode() is { } named)
        {
            return named;
        }

        var planners = GetMembersWithPlan(call);
        if (planners.Count > 1)
        {
            throw new ApiException(
                StatusCodes.Status409Conflict,
                $"Several members have a plan: {string.Join(", ", planners)}. Select one with a parameter such as "
                + $"?via={planners[0]}, or clear all plans with POST cluster/clear.");
        }

        var others = GetRunningMembers(call).Select(member => member.Self).Where(member => member != excluded).ToList();
        return planners.Count == 1 ? planners[0]
            : call.Session.Self is { } self && others.Contains(self) ? self
            : others.Count > 0 ? others[0]
            : call.GetReportingNode();
    }

    private static List<NodeId> GetMembersWithPlan(ApiRequestContext call) =>
        [.. GetRunningMembers(call).Where(member => member.Membership.Plan is not null).Select(member => member.Self)];

    private static IEnumerable<NodeSnapshot> GetRunningMembers(ApiRequestContext call) => MembershipDtoMapper.GetNodeSnapshots(call.Session)
        .Where(snapshot => snapshot.IsMember && call.LatestSnapshot.Nodes[snapshot.Self].Condition == NodeCondition.Up);
}

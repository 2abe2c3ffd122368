using System.Text.Json;
using DynamoKv.Web.Api.Http.Bodies;
using DynamoKv.Web.Api.Http.OpenApi;

namespace DynamoKv.Web.Api.Diagnostics;

/// <summary>Maps the routes that inspect and compare Merkle trees and synchronize two nodes.</summary>
internal static class MerkleEndpoints
{
    private const int DefaultLevels = 4;
    private const int MaxLevels = 10;

    public static void Map(IEndpointRouteBuilder routes)
    {
        routes.MapApi("GET", "/merkle-tree", GetTreeAsync, ApiQueryParameters.Range, ApiQueryParameters.Depth, ApiQueryParameters.QueriedNode)
            .Describe<MerkleAnswer>(ApiTag.Repair, "getMerkleTree", "Get a Merkle tree",
                "Returns the node's Merkle tree for one range of the ring. By default, the range with the most keys "
                + "is used.", 400, 404, 503);
        routes.MapApi("GET", "/merkle-tree/compare/{target_node}", CompareAsync, ApiQueryParameters.Range, ApiQueryParameters.Depth, ApiQueryParameters.QueriedNode)
            .Describe<MerkleComparisonAnswer>(
                ApiTag.Repair, "compareMerkleTrees", "Compare the Merkle trees of two nodes",
                "Compares the Merkle trees of the queried node (see 'via') with those of the target node. No data "
                + "is changed.",
                400, 404, 409, 503, 504);
        routes.MapApi("POST", "/merkle-tree/sync", SyncAsync, ApiQueryParameters.QueriedNode)
            .Describe<SyncAnswer>(ApiTag.Repair, "syncNodes", "Synchronize two nodes",
                "Runs anti-entropy between the queried node (see 'via') and the node specified by "
                + "\"target_node_id\". The optional field \"sync_mode\" is pull, push or bidirectional (the default). "
                + "Set \"dry_run\" to true to report the differences without changing any data.", 400, 404, 409, 415, 503, 504)
            .WithMetadata(RequestBodyMetadata.Required(
                ("target_node_id", ApiValueKind.Text), ("dry_run", ApiValueKind.Flag), ("sync_mode", ApiValueKind.Text))
                .WithRequiredFields("target_node_id"));
        routes.MapApi("POST", "/vector-clock/sync", SyncClocksAsync, ApiQueryParameters.QueriedNode)
            .Describe<ClockSyncAnswer>(ApiTag.Repair, "exchangeVersions", "Exchange versions between two nodes",
                "Exchanges versions between the queried node (see 'via') and the node specified by "
                + "\"target_node_id\", so that both have the same versions of their shared keys. Set \"dry_run\" to "
                + "true to report the differences without changing any data.", 400, 404, 409, 415, 503, 504)
            .WithMetadata(RequestBodyMetadata.Required(
                ("target_node_id", ApiValueKind.Text), ("dry_run", ApiValueKind.Flag))
                .WithRequiredFields("target_node_id"));
    }

    private static async Task<IResult> GetTreeAsync(ApiRequestContext call)
    {
        var viewer = call.GetReportingNode();
        if (call.Session.GetNodeStatus(viewer) is null)
        {
            throw call.CreateNodeDownError(viewer);
        }

        var tree = await MerkleDtoMapper.BuildTreeInfoAsync(call, viewer, ParseRingPosition(call), ParseDepth(call));
        return JsonBodyResult.Create(new MerkleAnswer(tree, call.UnixTimeNow, tree.State switch
        {
            "ready" => $"Node {viewer} has {tree.KeyCount} {(tree.KeyCount == 1 ? "key" : "keys")} in this range.",
            "building" => $"Node {viewer} is still building its Merkle trees. Retry in a moment.",
            _ => "Anti-entropy is disabled in this cluster.",
        }));
    }

    private static async Task<IResult> CompareAsync(ApiRequestContext call)
    {
        var source = call.GetReportingNode();
        var target = call.ResolveTargetNode(source, (string)call.Http.Request.RouteValues["target_node"]!);
        var comparison = await ExchangeAsync(call, source, target, isDryRun: true, SyncMode.Both);
        var position = ParseRingPosition(call) ?? (comparison.Keys.IsEmpty ? (RingPosition?)null : RingPosition.OfKey(comparison.Keys[0].Key)) ?? await FindSharedRangeAsync(call, source, target);
        return JsonBodyResult.Create(new MerkleComparisonAnswer(
            MerkleDtoMapper.ToDto(comparison, call.UnixTimeNow), await MerkleDtoMapper.BuildTreeInfoAsync(call, source, position, ParseDepth(call)),
            await MerkleDtoMapper.BuildTreeInfoAsync(call, target, position, ParseDepth(call)), call.UnixTimeNow));
    }

    private static async Task<IResult> SyncAsync(ApiRequestContext call)
    {
        var body = await AdminRequestBody.ReadAsync(call, "target_node_id", "dry_run", "sync_mode");
        var (isDryRun, mode) = (body.GetFlag("dry_run"), ParseSyncMode(body));
        var source = call.GetReportingNode();
        var target = call.ResolveTargetNode(source, body.GetRequiredString("target_node_id"));
        var comparison = await ExchangeAsync(call, source, target, isDryRun, mode);
        var actions = comparison.Keys.Select(one => (one.Key, Action: MerkleDtoMapper.GetSyncDirection(one.Difference, mode)))
            .Where(one => one.Action is not null).Select(one => new SyncAction(one.Key.Text, one.Action!));
        return JsonBodyResult.Create(new SyncAnswer(
            MerkleDtoMapper.FormatSummary(comparison), MerkleDtoMapper.ToDto(comparison, call.UnixTimeNow), [.. actions], isDryRun, FormatSyncMode(mode),
            new SyncStats(comparison.Counts.Pulled), new SyncStats(comparison.Counts.Pushed), call.UnixTimeNow)
        {
            Rejected = comparison.RejectedPulls + comparison.RejectedPushes is > 0 and var rejected ? rejected : null,
        });
    }

    private static async Task<IResult> SyncClocksAsync(ApiRequestContext call)
    {
        var body = await AdminRequestBody.ReadAsync(call, "target_node_id", "dry_run");
        var isDryRun = body.GetFlag("dry_run");
        var source = call.GetReportingNode();
        var target = call.ResolveTargetNode(source, body.GetRequiredString("target_node_id"));
        var directions = await VectorClockEndpoints.GetDirectionsAsync(call, source, target);
        var comparison = await ExchangeAsync(call, source, target, isDryRun, SyncMode.Both);
        return JsonBodyResult.Create(new ClockSyncAnswer(
            MerkleDtoMapper.FormatSummary(comparison), source.Value, target.Value, isDryRun,
            [.. comparison.Keys.Select(one => new ExchangedKey(one.Key.Text, directions.GetValueOrDefault(one.Key, MerkleDtoMapper.GetSyncDirection(one.Difference, SyncMode.Both)!)))],
            call.UnixTimeNow));
    }

    private static async Task<Comparison> ExchangeAsync(ApiRequestContext call, NodeId source, NodeId target, bool isDryRun, SyncMode mode) =>
        await AdminCommandSender.SendAsync(call, source, new NodeCommand.ExchangeWith(default, target, isDryRun, mode)) is CommandAnswer.Compared compared
            ? compared.Comparison
            : throw new InvalidOperationException($"Node {source} returned an unexpected response to a comparison request.");

    private static async Task<RingPosition?> FindSharedRangeAsync(ApiRequestContext call, NodeId source, NodeId target)
    {
        var trees = call.Session.GetNodeStatus(source)?.AntiEntropy?.Trees ?? [];
        foreach (var tree in trees.OrderByDescending(tree => tree.KeyCount))
        {
            if (await call.Session.GetMerkleTreeAsync(target, tree.Range.End, 0, call.CancellationToken) is not null)
            {
                return tree.Range.End;
            }
        }

        return null;
    }

    private static SyncMode ParseSyncMode(JsonElement body) => body.GetOptionalString("sync_mode") switch
    {
        null or "bidirectional" => SyncMode.Both,
        "pull" => SyncMode.Pull,
        "push" => SyncMode.Push,
        var other => throw ApiException.BadRequest($"Unknown sync_mode '{other}'. Use pull, push or bidirectional."),
    };

    private static string FormatSyncMode(SyncMode mode) => mode == SyncMode.Both ? "bidirectional" : mode.ToString().ToLowerInvariant();

    private static int ParseDepth(ApiRequestContext call) => call.Query.GetInteger(ApiQueryParameters.Depth.Name, 0, MaxLevels) ?? DefaultLevels;

    private static RingPosition? ParseRingPosition(ApiRequestContext call)
    {
        if (call.Query.GetText(ApiQueryParameters.Range.Name) is not { } text)
        {
            return null;
        }

        return uint.TryParse(text, System.Globalization.NumberStyles.None, System.Globalization.CultureInfo.InvariantCulture, out var position)
            ? new RingPosition(position)
            : throw ApiException.BadRequest(
                $"The query parameter 'range' must be a ring position from 0 to {uint.MaxValue}, not '{text}'.");
    }
}

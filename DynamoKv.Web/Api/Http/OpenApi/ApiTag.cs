namespace DynamoKv.Web.Api.Http.OpenApi;

/// <summary>An area of the API. Many generators create one class per tag, so the names must not change.</summary>
internal sealed record ApiTag(string Name, string Description)
{
    public static readonly ApiTag Data = new("Data", ApiDescriptions.Data);
    public static readonly ApiTag Backup = new("Backup", ApiDescriptions.Backup);
    public static readonly ApiTag Cluster = new("Cluster", "Get the state of the server, the nodes and the ring.");
    public static readonly ApiTag Health = new("Health", "Liveness and readiness probes, which need no access token.");
    public static readonly ApiTag Membership = new(
        "Membership", "Plan and commit changes to the cluster's members, replication factor and quorums.");
    public static readonly ApiTag Gossip = new(
        "Gossip", "Get a node's view of the membership, and add or decommission a node in one step.");
    public static readonly ApiTag Repair = new("Repair", "Inspect and start hinted handoff and anti-entropy.");
    public static readonly ApiTag Diagnostics = new(
        "Diagnostics", "Inspect key placement, replicas, vector clocks and recent events.");
    public static readonly ApiTag Faults = new("Faults", ApiDescriptions.Faults);
    public static readonly ApiTag Runs = new("Runs", ApiDescriptions.Runs);
    public static readonly ApiTag Experiments = new("Experiments", ApiDescriptions.Experiments);

    /// <summary>All tags, in the order in which the API reference lists them.</summary>
    public static readonly IReadOnlyList<ApiTag> All =
        [Data, Backup, Cluster, Health, Membership, Gossip, Repair, Diagnostics, Faults, Runs, Experiments];
}

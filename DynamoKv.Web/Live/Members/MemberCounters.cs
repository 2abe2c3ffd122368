using DynamoKv.Web.Sessions.Monitoring;

namespace DynamoKv.Web.Live.Members;

/// <summary>A member's counters from one poll. Requests and latencies are null if it measures none.</summary>
/// <param name="At">The time of the response, on the local clock.</param>
/// <param name="StartedAt">The time at which the member started, and so reset its counters.</param>
/// <param name="Latencies">The cumulative bucket counts of the member's <see cref="LatencyHistogram"/>.</param>
internal sealed record MemberCounters(
    Instant At, Instant StartedAt, ClientRequestCounts? Requests, IReadOnlyList<long>? Latencies, long PendingHints);

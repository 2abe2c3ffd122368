namespace DynamoKv.Engine.Checking.Histories;

/// <summary>Finds the versions that a plain vector clock covers although its client never saw them.</summary>
/// <remarks>
/// A write that creates a sibling returns the merged clock of all siblings, but not their values.
/// </remarks>
internal sealed class UnreadVersionTracker
{
    // Keeps the cost per operation constant in a run that loses many writes. The oldest losses are reported.
    private const int MaxUnread = 32;

    // Neither dictionary is enumerated. A null client stands for a context that one client passed to another.
    private readonly Dictionary<(string? Client, Key Key, VectorClock Context), ImmutableArray<Dot>> _contexts = [];
    private readonly Dictionary<Dot, LoggedOperation> _writers = [];

    public void OnRequest(LoggedOperation write)
    {
        if (write.RequestContext is { } context)
        {
            write.Unread = _contexts.TryGetValue((write.Client?.Process, write.Request.Key, context), out var unread)
                ? unread
                : _contexts.GetValueOrDefault((null, write.Request.Key, context), []);
        }
    }

    public void OnStored(LoggedOperation write, Dot dot) => _writers[dot] = write;

    public void OnResponse(LoggedOperation operation, ClientResponse response)
    {
        if (response is ClientResponse.Stored stored)
        {
            OnStored(operation, stored.Dot);
            var siblings = stored.Versions.Siblings.Select(one => one.Dot).Where(dot => !Includes(stored.Dot, dot));
            Remember(operation, stored.Context.Clock, [.. operation.Unread.Union(siblings).Take(MaxUnread)]);
        }
        else if (response is ClientResponse.Read read)
        {
            var seen = read.Versions.Siblings.Select(one => one.Dot).ToList();
            operation.Unread =
            [
                .. seen.SelectMany(dot => _writers.GetValueOrDefault(dot)?.Unread ?? []).Distinct()
                    .Where(dot => !seen.Exists(version => Includes(version, dot))).Take(MaxUnread),
            ];
            Remember(operation, read.Context.Clock, operation.Unread);
        }
    }

    // A write without a context supersedes whatever its coordinator had, which is its causal past.
    private bool Includes(Dot version, Dot other) => version == other
        || _writers.GetValueOrDefault(version) is not { } writer
        || (writer.RequestContext ?? writer.CausalPast) is not { } context
        || (context.Covers(other) && !writer.Unread.Contains(other));

    // If several responses had the same context, a version is unread only if none of them showed it.
    private void Remember(LoggedOperation operation, VectorClock context, ImmutableArray<Dot> unread)
    {
        foreach (var client in (string?[])[operation.Client?.Process, null])
        {
            var id = (client, operation.Request.Key, context);
            _contexts[id] = _contexts.TryGetValue(id, out var earlier) ? [.. earlier.Intersect(unread)] : unread;
        }
    }
}

using System.Text.Unicode;
using DynamoKv.Engine.Hunting.Stories;
using DynamoKv.Engine.RunRecords;
using DynamoKv.Engine.Simulation;

namespace DynamoKv.Engine.Testing.Search;

/// <summary>Tells what happened in a run of a test: its requests, its faults and its notes.</summary>
internal sealed class WorldStory(ValueExcerpts excerpts, ILookup<OperationId, LogEntry> stores, bool namesHolders)
{
    private const int MaxValueLength = 60;
    private const int MaxNoteLength = 200;
    private const int MaxSiblings = 3;

    /// <summary>Returns the lines in order. A long story keeps its start, end, unusual lines and writes.</summary>
    /// <param name="maxLines">The most lines to keep, not counting those that mark an omission.</param>
    /// <param name="namesHolders">True to name the nodes that store a write whose response never arrives.</param>
    public static ImmutableArray<StoryLine> Tell(WorldRunResult result, int maxLines, bool namesHolders = false)
    {
        // At the same instant, node faults come first, and a note precedes the requests that were sent after it.
        var faults = FailureStory.DescribeFaults(result.Log)
            .Select(line => new Candidate(line, Order: -1, IsUnusual: true));
        var notes = result.Notes.Where(note => note.Check is null).Select(note => new Candidate(
            Line: new StoryLine(
                note.At, (note.Kind == WorldNoteKind.Test ? "Note: " : "") + Clean(note.Text, MaxNoteLength))
            {
                IsFault = note.Kind == WorldNoteKind.ClientFault,
            },
            Order: 2 * note.AttemptsBefore,
            IsUnusual: note.Kind is not (WorldNoteKind.Test or WorldNoteKind.Listing)));
        var stores = result.Log.Where(entry => FindStoredOperation(entry) is not null)
            .ToLookup(entry => FindStoredOperation(entry)!.Value);
        StoryRequest[] sent = [.. StoryRequest.FromRun(result)];
        var puts = sent.Select(request => request.Attempt.Request).OfType<ClientRequest.Put>();
        var teller = new WorldStory(new(puts.Select(put => put.Content.Value)), stores, namesHolders);
        var requests = sent.Select(teller.ToCandidate);
        var arrivals = teller.DescribeLateWrites(result.Attempts)
            .Select(line => new Candidate(line, Order: -1, IsUnusual: true, IsWrite: true));
        var all = faults.Concat(arrivals).Concat(requests).Concat(notes)
            .OrderBy(one => one.Line.At).ThenBy(one => one.Order).ToArray();

        var (story, next) = (ImmutableArray.CreateBuilder<StoryLine>(), 0);
        foreach (var index in ChooseLines(all, maxLines))
        {
            if (index > next)
            {
                var omission = new StoryLine(all[next].Line.At, $"({index - next} lines omitted)");
                story.Add(index == next + 1 ? all[next].Line : omission);
            }

            story.Add(all[index].Line);
            next = index + 1;
        }

        return story.ToImmutable();
    }

    /// <summary>Keeps the application's text on one line, and its control characters out of the terminal.</summary>
    public static string Clean(string text, int maxLength)
    {
        var start = text.EnumerateRunes().Take(maxLength + 1).ToArray();
        var shown = start.Take(maxLength).Select(rune => Rune.IsControl(rune) ? $"\\u{rune.Value:x4}" : $"{rune}");
        return string.Concat(shown) + (start.Length > maxLength ? "..." : "");
    }

    // Unusual lines and writes take turns, so that neither crowds out the other. The latest writes are preferred,
    // because the earliest usually only prepare data.
    private static IOrderedEnumerable<int> ChooseLines(Candidate[] all, int maxLines)
    {
        int[] indexes = [.. Enumerable.Range(0, all.Length)];
        var ends = indexes.Take(maxLines / 6).Concat(indexes.TakeLast(maxLines / 3));
        var unusual = indexes.Where(index => all[index].IsUnusual);
        var writes = indexes.Where(index => all[index].IsWrite).Reverse();
        var inTurns = unusual.Index().Concat(writes.Index()).OrderBy(one => one.Index).Select(one => one.Item);
        return ends.Concat(inTurns).Concat(indexes).Distinct().Take(maxLines).Order();
    }

    private static OperationId? FindStoredOperation(LogEntry entry) => entry.What switch
    {
        TraceEvent.VersionsStored stored => stored.Operation,
        TraceEvent.HintKept hint => hint.Operation,
        _ => null,
    };

    private static string DescribeTerms(ClientAttempt attempt)
    {
        var request = attempt.Request;
        var isConditional = attempt.Steps is not null
            || request is { Options.OnlyIfUnchanged: true } or ClientRequest.Put { OnlyIfAbsent: true };
        string?[] terms =
        [
            request is ClientRequest.Put { Content.TimeToLive: { } ttl }
                ? $" with a TTL of {DurationText.Exact(ttl)}"
                : null,
            isConditional ? " with a precondition"
                : request is ClientRequest.Put { Context: null } or ClientRequest.Delete { Context: null }
                    ? " without a context"
                    : null,
        ];
        return string.Join(" and", terms.OfType<string>());
    }

    private Candidate ToCandidate(StoryRequest request)
    {
        var attempt = request.Attempt;
        return new(
            Line: new StoryLine(attempt.SentAt, Describe(attempt) + DescribeFallbacks(request))
            {
                IsFault = attempt.Loss is not null || attempt.Delay is not null,
                FullValues = GetFullValues(attempt),
            },
            Order: request.Order,
            IsUnusual: attempt.Outcome != AttemptOutcome.Succeeded || attempt.Delay is not null,
            IsWrite: attempt.Operation != OperationKind.Get);
    }

    // A write gets a second line if it takes effect after its client has given up, or if a delay lets others overtake.
    private IEnumerable<StoryLine> DescribeLateWrites(ImmutableArray<ClientAttempt> attempts) =>
        from one in attempts.Index()
        let write = one.Item
        where write.Operation != OperationKind.Get
        from first in stores[write.Request!.Operation].Take(1)
        let at = first.At.SinceStart
        where at > write.EndedAt || (write.Delay is not null && at > attempts.ElementAtOrDefault(one.Index + 1)?.SentAt)
        let what = write.Request is ClientRequest.Put put
            ? $"write of {DescribeValue(put.Content.Value)} to"
            : "delete of"
        let text = $"{Clean(write.Client, MaxValueLength)}'s late {what} '{Clean(write.Key, MaxValueLength)}'"
            + $"{DescribeTerms(write)} takes effect."
        select new StoryLine(at, text) { Event = first.Number };

    // Deferred, because only the replay page needs the values.
    private IEnumerable<string> GetFullValues(ClientAttempt attempt)
    {
        ReadOnlyMemory<byte>[] values = attempt switch
        {
            { Request: ClientRequest.Put put } => [put.Content.Value],
            { Outcome: AttemptOutcome.Succeeded, Response: ClientResponse.Read read } =>
                [.. read.Versions.Siblings.Where(one => !one.IsTombstone).Select(one => one.Value)],
            _ => [],
        };
        var texts = Array.ConvertAll(values, value => Utf8.IsValid(value.Span)
            ? ValueExcerpts.ToText(value)
            : $"Base64: {Convert.ToBase64String(value.Span)}");
        var isComplete = values.Length <= MaxSiblings
            && values.Zip(texts).All(one => one.First.IsEmpty || DescribeValue(one.First) == one.Second);
        foreach (var text in isComplete ? [] : texts)
        {
            yield return text;
        }
    }

    private string Describe(ClientAttempt attempt)
    {
        var key = $"'{Clean(attempt.Key, MaxValueLength)}'";
        var action = attempt.Request switch
        {
            ClientRequest.Put put => $"writes {DescribeValue(put.Content.Value)} to {key}",
            ClientRequest.Delete => $"deletes {key}",
            _ => $"reads {key}",
        };
        var route = attempt.Node + DescribeTerms(attempt) + (attempt.Delay is { } delay
            ? $" (the network delays the request by {ScenarioValueFormatter.FormatDuration(delay)})"
            : "");
        return $"{Clean(attempt.Client, MaxValueLength)} {action} via {route}{DescribeOutcome(attempt)}.";
    }

    // A response names only the nodes of its quorum, and a fallback node can store a write after that.
    private string DescribeFallbacks(StoryRequest request)
    {
        var attempt = request.Attempt;
        LogEntry[] entries = attempt.Operation == OperationKind.Get ? [] : [.. stores[attempt.Request!.Operation]];
        var replicas = entries.Where(entry => entry.What is TraceEvent.VersionsStored).Select(entry => entry.Node);
        var holders =
            from entry in entries
            let hint = entry.What as TraceEvent.HintKept
            where hint is not null && !replicas.Contains(entry.Node)
            select new FallbackReplica(entry.Node!.Value, hint.Target);
        FallbackReplica[] fallbacks =
        [
            .. request.Check?.Response?.Replicas.Hinted ?? [], .. attempt.Response?.Replicas.Hinted ?? [], .. holders,
        ];
        NodeId[] nodes = [.. fallbacks.Select(one => one.Holder).Distinct().Order()];
        var absent = StoryText.List(fallbacks.Select(one => one.Intended).Distinct().Order());
        return nodes switch
        {
            [] => "",
            [var only] => $" Fallback node {only} takes part in place of {absent}.",
            _ => $" Fallback nodes {StoryText.List(nodes)} take part in place of {absent}.",
        };
    }

    private string DescribeOutcome(ClientAttempt attempt)
    {
        var entries = stores[attempt.Request!.Operation];
        string[] nodes = [.. entries.Select(entry => $"{entry.Node}").Distinct()];
        var isStored = nodes.Length > 0;
        var verb = isStored && entries.First().At.SinceStart > attempt.EndedAt ? "is later stored" : "is stored";
        var effect = namesHolders && isStored && attempt.Operation != OperationKind.Get
            ? $". The write {verb} on {StoryText.List(nodes.Order(StringComparer.Ordinal))}"
            : attempt.Response is ClientResponse.Stored ? ". The write is applied anyway"
            : attempt is { Response: ClientResponse.Changed or ClientResponse.AlreadyExists }
                or { Response: ClientResponse.Read, Operation: not OperationKind.Get } ? ". Nothing is written"
            : "";
        return attempt.Outcome switch
        {
            _ when attempt.Loss == ClientFaultKind.DropRequest => ", but the network drops the request",
            _ when attempt.Loss == ClientFaultKind.LoseResponse => $", but the network loses the response{effect}",
            AttemptOutcome.Pending => " and is still waiting",
            AttemptOutcome.Refused => ", but cannot connect",
            AttemptOutcome.ConnectionLost => $", but the connection breaks{effect}",
            AttemptOutcome.Abandoned => $", but gives up waiting{effect}",
            _ => DescribeResponse(attempt.Response, isStored),
        };
    }

    private string DescribeResponse(ClientResponse? response, bool isStored) => response switch
    {
        ClientResponse.Read read => $" and gets {DescribeSiblings(read.Versions)}",
        ClientResponse.Written { Versions.LiveCount: > 1 and var count } => $", which leaves {count} siblings",
        ClientResponse.Deleted { Versions.LiveCount: > 0 } => ", but a concurrent value remains",
        ClientResponse.NothingToDelete => ", but finds nothing to delete",
        ClientResponse.AlreadyExists => ", but the key already exists (412)",
        ClientResponse.Changed => ", but the precondition fails (412)",
        ClientResponse.TooManySiblings => ", but the key has too many siblings",
        ClientResponse.QuorumMissed { MayBeSeen: true } => ", but the quorum is missed. The write may take effect",
        ClientResponse.QuorumMissed => ", but the quorum is missed",
        ClientResponse.TimedOut { Kind: OperationKind.Get } => ", but the quorum times out",
        ClientResponse.TimedOut when isStored => ", but the quorum times out. The write may take effect",
        ClientResponse.TimedOut => ", but the quorum times out before any node stores the write",
        ClientResponse.Overloaded => ", but the node is overloaded",
        ClientResponse.Refused refused => $", but is rejected: {refused.Reason.TrimEnd('.')}",
        _ => "",
    };

    private string DescribeSiblings(SiblingSet versions)
    {
        string[] values = [.. versions.Siblings.Where(one => !one.IsTombstone).Select(one => DescribeValue(one.Value))];
        return values switch
        {
            [] => "nothing",
            [var only] => only,
            [var first, var second] => $"2 siblings, {first} and {second}",
            _ => $"{values.Length} siblings: {string.Join(", ", values.Take(MaxSiblings))}"
                + (values.Length > MaxSiblings ? " and more" : ""),
        };
    }

    private string DescribeValue(ReadOnlyMemory<byte> value) =>
        value.IsEmpty ? "an empty value"
        : ValueExcerpts.DescribeMergeable(value) is { } text ? Clean(excerpts.Focus(text, MaxNoteLength), MaxNoteLength)
        : Utf8.IsValid(value.Span) ? Clean(excerpts.Focus(Encoding.UTF8.GetString(value.Span), MaxValueLength), MaxValueLength)
        : $"{CountedNoun.Format(value.Length, "byte")} of binary data";

    private sealed record Candidate(StoryLine Line, int Order, bool IsUnusual, bool IsWrite = false);
}

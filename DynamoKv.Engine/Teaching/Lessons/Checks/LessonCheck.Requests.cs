// Lesson checks for client requests and their responses.
using DynamoKv.Engine.Projections;
using DynamoKv.Engine.Projections.Series;

namespace DynamoKv.Engine.Lessons.Checks;

public abstract partial record LessonCheck
{
    /// <summary>
    /// Checks that a put succeeded using the context of the key's latest read (Dynamo paper, section 4.1).
    /// </summary>
    public sealed record PutWithContext(Key? Key) : LessonCheck
    {
        /// <inheritdoc/>
        public override string Words => $"a put{FormatKeyClause(Key)} with the context of the last get is acknowledged";

        /// <inheritdoc/>
        public override CheckResult Look(LessonMoment moment)
        {
            var last = new Dictionary<Key, (long Answered, VectorClock Clock)>();
            foreach (var studentRequest in StudentRequest.FindAll(moment))
            {
                if (studentRequest.Response is ClientResponse.Read read)
                {
                    last[studentRequest.Request.Key] = (studentRequest.ResponseEntryNumber, read.Context.Clock);
                }
                else if (studentRequest is { Request: ClientRequest.Put { Context: { } context } put, Response: ClientResponse.Written } && studentRequest.RequestEntryNumber > moment.Since
                    && MatchesKey(Key, put.Key) && last.TryGetValue(put.Key, out var seen) && seen.Answered < studentRequest.RequestEntryNumber
                        && seen.Clock.Equals(context.Clock))
                {
                    return CheckResult.At(studentRequest.ResponseEntryNumber);
                }
            }

            return CheckResult.Not;
        }

        internal override string Observe(LessonMoment moment) =>
            RequestDescriber.DescribeMatches(moment, OperationKind.Put, Key, namesContexts: true);
    }

    public sealed record BlindPut(Key? Key) : LessonCheck
    {
        /// <inheritdoc/>
        public override string Words => $"a put{FormatKeyClause(Key)} without a context is acknowledged";

        /// <inheritdoc/>
        public override CheckResult Look(LessonMoment moment) => FindFirstRequest(
            moment, studentRequest => studentRequest is { Request: ClientRequest.Put { Context: null } put, Response: ClientResponse.Written } && MatchesKey(Key, put.Key));

        internal override string Observe(LessonMoment moment) =>
            RequestDescriber.DescribeMatches(moment, OperationKind.Put, Key, namesContexts: true);
    }

    /// <summary>Checks that a student's request got a matching response. Null fields match anything.</summary>
    public sealed record Answered(OperationKind? Kind, Key? Key) : LessonCheck
    {
        public OperationState Outcome { get; init; } = OperationState.Succeeded;

        /// <summary>The node that must have received the request, or null for any node.</summary>
        public NodeId? Via { get; init; }

        public NodeId? Coordinator { get; init; }

        /// <summary>The quorum that the request must specify (R for a get, W for a put), or null for any.</summary>
        public int? Quorum { get; init; }

        /// <summary>The number of live versions that the read must return, or null for any number.</summary>
        public int? Versions { get; init; }

        /// <summary>A value that the read must return, or null for any value.</summary>
        public string? Value { get; init; }

        /// <inheritdoc/>
        public override string Words
        {
            get
            {
                var what = Kind is { } kind ? $"a {kind.ToString().ToLowerInvariant()}" : "a request";
                var end = Outcome switch { OperationState.Succeeded => "succeeds", OperationState.Failed => "fails", _ => "has an unknown outcome" };
                return what + FormatKeyClause(Key) + FormatIfPresent(" sent to {0}", Via) + FormatIfPresent(" with a quorum of {0}", Quorum) + $" {end}"
                    + (Versions is { } count ? $" and returns {FormatCount(count, "version")}" : "") + FormatIfPresent(" and returns '{0}'", Value);
            }
        }

        /// <inheritdoc/>
        public override CheckResult Look(LessonMoment moment) => FindFirstRequest(moment, studentRequest => studentRequest.Response is { } response
            && MatchesRequest(studentRequest) && MatchesResponse(response));

        internal override string Observe(LessonMoment moment) =>
            RequestDescriber.DescribeMatches(moment, Kind, Key, namesCoordinators: Coordinator is not null);

        private bool MatchesRequest(StudentRequest studentRequest) =>
            (Kind is null || studentRequest.Request.Kind == Kind) && MatchesKey(Key, studentRequest.Request.Key)
                && (Via is null || studentRequest.Node == Via)
            && (Quorum is null || Quorum == (studentRequest.Request.Kind == OperationKind.Get ? studentRequest.Request.Options.Read : studentRequest.Request.Options.Write));

        private bool MatchesResponse(ClientResponse response) =>
            OperationView.StateOf(response) == Outcome && (Coordinator is null || response.Coordinator == Coordinator)
            && (Versions is null || (response as ClientResponse.Read)?.Versions.LiveCount == Versions)
            && (Value is null || (response as ClientResponse.Read)?.Versions.Siblings.Any(sibling => !sibling.IsTombstone && sibling.ValueAsText() == Value) == true);
    }

    /// <summary>
    /// Checks the number of reads since the step began, and how many were stale. A read is stale if it misses a
    /// previously acknowledged write.
    /// </summary>
    public sealed record Reads(int AtLeast, int MinStale, int? MaxStale) : LessonCheck
    {
        /// <inheritdoc/>
        public override string Words => $"the run completes at least {FormatCount(AtLeast, "read")}, including "
            + (MaxStale is { } max ? $"at most {FormatCount(max, "stale read")}" : $"at least {FormatCount(MinStale, "stale read")}");

        /// <inheritdoc/>
        public override CheckResult Look(LessonMoment moment)
        {
            var (reads, stale) = Count(moment);
            return CheckResult.Now(reads >= AtLeast && stale >= MinStale && stale <= (MaxStale ?? int.MaxValue), moment);
        }

        internal override string Observe(LessonMoment moment) => Count(moment) is var (reads, stale) && reads > 0
            ? $"{FormatCount(reads, "read")} succeeded, including {FormatCount(stale, "stale read")}."
            : "No read succeeded.";

        private static (int Reads, int Stale) Count(LessonMoment moment)
        {
            var reads = new RunFacts(moment.Options.VersionMode).Add(moment.Log).Operations
                .Where(operation => operation is { Kind: OperationKind.Get, State: OperationState.Succeeded }
                    && operation.EnteredAt >= moment.BeganAt).ToArray();
            return (reads.Length, reads.Count(read => read.IsStale == true));
        }
    }

    private static CheckResult FindFirstRequest(LessonMoment moment, Func<StudentRequest, bool> predicate) =>
        StudentRequest.FindInCurrentStep(moment).FirstOrDefault(predicate) is { } found ? CheckResult.At(Math.Max(found.RequestEntryNumber, found.ResponseEntryNumber)) : CheckResult.Not;

    private static bool MatchesKey(Key? expected, Key key) => expected is null || expected == key;

    private static string FormatIfPresent(string template, object? value) =>
        value is null ? "" : string.Format(CultureInfo.InvariantCulture, template, value);

    private static string FormatKeyClause(Key? key) => FormatIfPresent(" for {0}", key);

    private static string FormatCount(int count, string noun) =>
        string.Create(CultureInfo.InvariantCulture, $"{count:N0} {noun}{(count == 1 ? "" : "s")}");
}

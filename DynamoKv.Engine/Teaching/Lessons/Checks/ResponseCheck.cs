using DynamoKv.Engine.Projections;
using static DynamoKv.Engine.Lessons.Checks.CheckWording;
using static DynamoKv.Engine.Texts.NumberText;

namespace DynamoKv.Engine.Lessons.Checks;

/// <summary>Checks that a student's request got a matching response. Null fields match anything.</summary>
internal sealed record ResponseCheck(OperationKind? Kind, Key? Key) : LessonCheck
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
    public override CheckResult Look(LessonMoment moment) => StudentRequest.FindFirst(moment, studentRequest => studentRequest.Response is { } response
        && MatchesRequest(studentRequest) && MatchesResponse(response));

    internal override string Observe(LessonMoment moment) =>
        RequestDescriber.DescribeMatches(moment, Kind, Key, namesCoordinators: Coordinator is not null);

    private bool MatchesRequest(StudentRequest studentRequest) =>
        (Kind is null || studentRequest.Request.Kind == Kind) && (Key is null || Key == studentRequest.Request.Key)
            && (Via is null || studentRequest.Node == Via)
        && (Quorum is null || Quorum == (studentRequest.Request.Kind == OperationKind.Get ? studentRequest.Request.Options.Read : studentRequest.Request.Options.Write));

    private bool MatchesResponse(ClientResponse response) =>
        OperationView.StateOf(response) == Outcome && (Coordinator is null || response.Coordinator == Coordinator)
        && (Versions is null || (response as ClientResponse.Read)?.Versions.LiveCount == Versions)
        && (Value is null || (response as ClientResponse.Read)?.Versions.Siblings.Any(sibling => !sibling.IsTombstone && sibling.ValueAsText() == Value) == true);
}

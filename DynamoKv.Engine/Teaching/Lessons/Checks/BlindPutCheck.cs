using static DynamoKv.Engine.Lessons.Checks.CheckWording;

namespace DynamoKv.Engine.Lessons.Checks;

/// <summary>Passes if a put without a context was acknowledged in the current step.</summary>
internal sealed record BlindPutCheck(Key? Key) : LessonCheck
{
    /// <inheritdoc/>
    public override string Words => $"a put{FormatKeyClause(Key)} without a context is acknowledged";

    /// <inheritdoc/>
    public override CheckResult Look(LessonMoment moment) => StudentRequest.FindFirst(
        moment, studentRequest => studentRequest is { Request: ClientRequest.Put { Context: null } put, Response: ClientResponse.Written } && (Key is null || Key == put.Key));

    internal override string Observe(LessonMoment moment) =>
        RequestDescriber.DescribeMatches(moment, OperationKind.Put, Key, namesContexts: true);
}

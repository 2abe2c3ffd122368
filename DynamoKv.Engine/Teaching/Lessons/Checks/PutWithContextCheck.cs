using static DynamoKv.Engine.Lessons.Checks.CheckWording;

namespace DynamoKv.Engine.Lessons.Checks;

/// <summary>
/// Checks that a put succeeded using the context of the key's latest read (Dynamo paper, section 4.1).
/// </summary>
internal sealed record PutWithContextCheck(Key? Key) : LessonCheck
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
                && (Key is null || Key == put.Key) && last.TryGetValue(put.Key, out var seen) && seen.Answered < studentRequest.RequestEntryNumber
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

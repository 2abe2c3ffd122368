namespace DynamoKv.Engine.Lessons.Checks;

/// <summary>A request made by the student rather than by one of the scenario's clients.</summary>
/// <param name="RequestEntryNumber">The number of the log entry at which a node received the request.</param>
/// <param name="ResponseEntryNumber">The number of the response's log entry, or 0 if the request is pending.</param>
internal sealed record StudentRequest(long RequestEntryNumber, NodeId? Node, ClientRequest Request, long ResponseEntryNumber, ClientResponse? Response)
{
    /// <summary>Returns the student's requests so far, in arrival order.</summary>
    public static IReadOnlyList<StudentRequest> FindAll(LessonMoment moment)
    {
        var scenarioOperations = new HashSet<OperationId>();
        var pending = new Dictionary<OperationId, int>();
        var all = new List<StudentRequest>();
        foreach (var entry in moment.Log)
        {
            if (entry.What is WorldEvent.ClientAsked sent)
            {
                scenarioOperations.Add(sent.Operation);
            }
            else if (entry.What is TraceEvent.RequestEntered entered && !scenarioOperations.Contains(entered.Request.Operation))
            {
                pending[entered.Request.Operation] = all.Count;
                all.Add(new StudentRequest(entry.Number, entry.Node, entered.Request, 0, null));
            }
            else if (entry.What is TraceEvent.ClientAnswered answered && pending.Remove(answered.Response.Operation, out var index))
            {
                all[index] = all[index] with { ResponseEntryNumber = entry.Number, Response = answered.Response };
            }
        }

        return all;
    }

    public static IEnumerable<StudentRequest> FindInCurrentStep(LessonMoment moment) =>
        FindAll(moment).Where(request => request.RequestEntryNumber > moment.Since);

    /// <summary>Passes if a request of the current step matches, and cites the first one that does.</summary>
    public static CheckResult FindFirst(LessonMoment moment, Func<StudentRequest, bool> predicate) =>
        FindInCurrentStep(moment).FirstOrDefault(predicate) is { } found
            ? CheckResult.At(Math.Max(found.RequestEntryNumber, found.ResponseEntryNumber))
            : CheckResult.Not;
}

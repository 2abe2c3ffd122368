using DynamoKv.Engine.Simulation.Runtime.Workloads;

namespace DynamoKv.Engine.Testing.Search;

/// <summary>A request as its sender saw it. The read and the write of a conditional write are one.</summary>
/// <param name="Order">The position among the lines of a story that have the same time.</param>
/// <param name="Check">The read that preceded a conditional write which was then sent to the replicas.</param>
internal sealed record StoryRequest(ClientAttempt Attempt, int Order, ClientAttempt? Check = null)
{
    public static IEnumerable<StoryRequest> FromRun(WorldRunResult result)
    {
        var attempts = result.Attempts;
        var bySteps = attempts.Where(one => one.Steps is not null).ToLookup(one => one.Steps!);
        foreach (var (index, attempt) in attempts.Index())
        {
            var order = (2 * index) + 1;
            ClientAttempt[] steps = attempt.Steps is null ? [] : [.. bySteps[attempt.Steps]];
            if (steps is [{ Operation: OperationKind.Get }])
            {
                yield return new(ToUnsentWrite(attempt), order);
            }
            else if (steps is not [var check, _])
            {
                yield return new(attempt, order);
            }
            else if (attempt.Operation != OperationKind.Get)
            {
                // If another request came between the steps, the story shows the write where it takes effect.
                var sentAt = attempts[index - 1].Steps == attempt.Steps ? check.SentAt : attempt.SentAt;
                var delay = check.Delay + attempt.Delay ?? check.Delay ?? attempt.Delay;
                yield return new(attempt with { SentAt = sentAt, Delay = delay }, order, check);
            }
        }

        foreach (var note in result.Notes.Where(note => note.Check is not null))
        {
            yield return new(ToUnsentWrite(note.Check!), 2 * note.AttemptsBefore);
        }
    }

    private static ClientAttempt ToUnsentWrite(ClientAttempt check)
    {
        var (write, response) = (check.Steps!.Write, check.Steps.Response);
        return check with
        {
            Operation = write.Kind,

            // The operation ID is unused, so that the read's repairs do not count as copies of the write.
            Request = write with { Operation = new OperationId(new NodeId(check.Node), 0) },
            Response = response ?? check.Response,
            Outcome = check.Outcome != AttemptOutcome.Succeeded ? check.Outcome
                : response is null ? AttemptOutcome.ConnectionLost
                : ClientOutcomeClassifier.Classify(response) == ClientOutcome.Done ? AttemptOutcome.Succeeded
                : AttemptOutcome.Failed,
        };
    }
}

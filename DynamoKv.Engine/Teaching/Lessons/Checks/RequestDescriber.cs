using DynamoKv.Engine.Projections;
using static System.FormattableString;

namespace DynamoKv.Engine.Lessons.Checks;

/// <summary>Says what became of a student's requests, in a few sentences however many there were.</summary>
internal static class RequestDescriber
{
    private const int MaxSentences = 3;
    private const int MaxItems = 12;
    private const int MaxValueLength = 40;

    /// <summary>Describes the current step's requests of a kind and a key. A null filter matches anything.</summary>
    public static string DescribeMatches(
        LessonMoment moment, OperationKind? kind, Key? key, bool namesContexts = false, bool namesCoordinators = false)
    {
        var ofKind = StudentRequest.FindInCurrentStep(moment).Where(one => kind is null || one.Request.Kind == kind).ToList();
        var matches = ofKind.FindAll(one => key is null || one.Request.Key == key);
        var name = kind?.ToString().ToLowerInvariant() ?? "request";
        return matches.Count > 0 ? JoinLast(matches.ConvertAll(one => Describe(one, namesContexts, namesCoordinators)), "")
            : ofKind.Count > 0 ? $"No {name} of {key} was sent, only of {List([.. ofKind.Select(one => one.Request.Key.Text).Distinct()])}."
            : $"No {name} was sent.";
    }

    /// <summary>Describes the last few requests of the current step that did not succeed.</summary>
    public static IEnumerable<string> DescribeFailures(LessonMoment moment) => StudentRequest.FindInCurrentStep(moment)
        .Where(one => one.Response is null || OperationView.StateOf(one.Response) != OperationState.Succeeded)
        .TakeLast(MaxSentences).Select(one => Describe(one, namesContext: false, namesCoordinator: false));

    /// <summary>Returns a predicate such as "timed out".</summary>
    public static string DescribeResult(ClientResponse? response) => response switch
    {
        null => "got no response",
        ClientResponse.Read read => $"returned {ListValues(read.Versions)}",
        ClientResponse.Stored => "succeeded",
        ClientResponse.NothingToDelete => "found nothing to delete",
        ClientResponse.TimedOut => "timed out",
        ClientResponse.QuorumMissed { MayBeSeen: true } => "missed its quorum, but may be stored",
        ClientResponse.QuorumMissed => "failed, because too few replicas were reachable",
        ClientResponse.TooManySiblings => "failed, because the key has too many siblings",
        ClientResponse.AlreadyExists or ClientResponse.Changed => "failed, because its condition did not hold",
        ClientResponse.Refused refused => $"was rejected ({refused.Reason.TrimEnd('.')})",
        _ => "failed, because the node was overloaded",
    };

    public static string ListValues(SiblingSet versions) => versions.HasLiveValue
        ? List([.. versions.Siblings.Where(version => !version.IsTombstone).Select(version => Quote(version.ValueAsText()))])
        : "no value";

    public static string List(IReadOnlyList<string> items) =>
        items.Count > MaxItems ? Invariant($"{string.Join(", ", items.Take(MaxItems))} and {items.Count - MaxItems:N0} more")
        : items.Count > 1 ? $"{string.Join(", ", items.SkipLast(1))} and {items[^1]}"
        : string.Concat(items);

    /// <summary>Joins the last few sentences, and says how many are omitted.</summary>
    public static string JoinLast(IReadOnlyList<string> sentences, string ifNone) => sentences.Count == 0 ? ifNone
        : (sentences.Count > MaxSentences ? Invariant($"These are the last {MaxSentences} of {sentences.Count:N0}. ") : "")
            + string.Join(' ', sentences.TakeLast(MaxSentences));

    private static string Describe(StudentRequest sent, bool namesContext, bool namesCoordinator)
    {
        var (request, put) = (sent.Request, sent.Request as ClientRequest.Put);
        var value = put is null ? "" : $"{Quote(Encoding.UTF8.GetString(put.Content.Value.Span))} under ";
        var quorum = request.Kind == OperationKind.Get
            ? request.Options.Read is { } r ? Invariant($" with R = {r}") : ""
            : request.Options.Write is { } w ? Invariant($" with W = {w}") : "";
        var context = !namesContext ? "" : put?.Context is { } given ? $" Its context was {given.Clock}." : " It had no context.";
        var coordinator = namesCoordinator && sent.Response is { } response ? $" Its coordinator was {response.Coordinator}." : "";
        return $"The {request.Kind.ToString().ToLowerInvariant()} of {value}{request.Key} through {sent.Node}{quorum} "
            + $"{DescribeResult(sent.Response)}.{context}{coordinator}";
    }

    private static string Quote(string value)
    {
        var text = new StringInfo(value);
        return text.LengthInTextElements > MaxValueLength ? $"'{text.SubstringByTextElements(0, MaxValueLength)}…'" : $"'{value}'";
    }
}

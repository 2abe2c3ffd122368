using static DynamoKv.Engine.Practice.PracticePicture;
using static DynamoKv.Engine.Projections.CaptionFormat;

namespace DynamoKv.Engine.Practice;

/// <summary>Asks for the values and the context that a get returns after several gets and puts.</summary>
internal sealed class GetsAndPutsQuestion(PaperHistory history) : PracticeQuestion
{
    private static readonly string[] FillerWords =
    [
        "THE", "VALUE", "VALUES", "SIBLINGS", "SURVIVING", "SURVIVE", "SURVIVES", "IS", "ARE", "WITH", "CONTEXT", "CTX",
        "VECTOR", "CLOCK", "VC",
    ];

    public override string Setup =>
        $"A key starts empty on the replicas {JoinWithAnd(history.Nodes)}. " + (history.IsReplicated
            ? "Every put reaches all replicas before the next step. "
            : "Replication is failing, so a put is stored only on its coordinator. A get reads only the replicas that "
                + "it names, and repairs nothing. ")
        + "A put through a node creates a version. Its vector clock is the put's context, with the counter of that "
        + "node (the coordinator) increased by 1. One version supersedes another if its clock is at least as high in "
        + "every counter. Of the versions that a get finds, it returns those that none of the others supersedes. The "
        + "get's context is the merge of their clocks.";

    public override IReadOnlyList<string> Facts =>
        [.. history.Requests.Select(request => $"{request.Step}. {request.Client} {Describe(request)}.")];

    public override string Instruction =>
        $"Which values does the get in step {history.LastGet.Step} return, and what is its context?";

    public override string AnswerFormat =>
        "Type the values in any order and then one context, such as milk, rice; A:12, C:10. You can omit counters that "
        + "are 0.";

    public override string Answer =>
        $"{string.Join(", ", Survivors.Select(put => put.Value).Order(StringComparer.Ordinal))}; {Context}";

    public override IReadOnlyList<string> Steps =>
    [
        .. history.Requests.Select(request =>
            request is PaperRequest.Put put ? Explain(put) : Explain((PaperRequest.Get)request)),
    ];

    public override PracticePicture Picture => new Clocks(
        "Each row is the clock of one put, in order. The context takes the highest counter of each node from the "
            + "returned versions. Those counters are highlighted.",
        history.Nodes,
        [
            .. history.Puts.Select(put => new ClockLine(
                put.Value,
                Cells(put.Version.Clock, isReturned: Survivors.Contains(put)),
                Survivors.Contains(put) ? "returned" : FindSuccessor(put) is null ? "not read" : "superseded")),
            new("get", Cells(Context, isReturned: true), "context", StartsGroup: true),
        ]);

    private VectorClock Context => history.LastGet.Result.Context;

    private PaperRequest.Put[] Survivors => field ??=
        [.. history.Puts.Where(put => history.LastGet.Result.Siblings.Contains(put.Version))];

    public static GetsAndPutsQuestion? Draw(DeterministicRandom random, bool isReplicated) =>
        PaperHistory.Draw(random, isReplicated) is { LastGet.Result.Count: > 1 } history
        && (isReplicated || history.LastGet.Dropped.Length > 0) // Otherwise, no clocks would need to be compared.
            ? new(history)
            : null;

    // After a value, "<2, 1, 0>" is a clock and not a comparison.
    protected override string[] Split(string? typed) => AnswerWords.Split(typed?.Replace('<', '('));

    protected override PracticeVerdict? Judge(string[] words)
    {
        PaperRequest.Put[] named = [.. history.Puts.Where(put => words.Any(word => Names(word, put)))];
        string[] rest = [.. words.Where(word => !FillerWords.Contains(word) && !named.Any(put => Names(word, put)))];
        if (named.Length == 0
            || AnswerWords.ReadNamedNumbers(rest, [.. history.Nodes.Select(node => node.Value)]) is not { } counters)
        {
            return null;
        }

        string[] aboutValues = [.. DiagnoseValues(named)];
        string[] aboutContext = [.. DiagnoseContext(PaperNotation.Clock([.. counters.Select(one => one ?? 0)]))];
        return (aboutValues, aboutContext) switch
        {
            ([], []) => Right("These versions are concurrent, and a put with this context would supersede them all."),
            ([], _) => Wrong("The values are right. " + string.Join(' ', aboutContext)),
            (_, []) => Wrong("The context is right. " + string.Join(' ', aboutValues)),
            _ => Wrong(string.Join(' ', aboutValues.Concat(aboutContext))),
        };
    }

    private static bool Names(string word, PaperRequest.Put put) =>
        word.Equals(put.Value, StringComparison.OrdinalIgnoreCase)
        || word.Equals(put.Value + "s", StringComparison.OrdinalIgnoreCase);

    private string Describe(PaperRequest request) => request switch
    {
        PaperRequest.Put put => $"puts {put.Value} through {put.Coordinator} with "
            + (put.Source is null ? "an empty context" : $"the context from step {put.Source.Step}"),
        PaperRequest.Get get when !history.IsReplicated => $"gets the key from {JoinWithAnd(get.Nodes)}",
        _ => "gets the key",
    };

    private string ListValues(IEnumerable<Sibling> versions) =>
        JoinWithAnd(history.Puts.Where(put => versions.Contains(put.Version)).Select(put => put.Value));

    private string Explain(PaperRequest.Get get) =>
        $"{get.Client} receives {ListValues(get.Result.Siblings)} with the context {get.Result.Context}."
        + (get.Dropped.Length == 0 ? "" : $" The get also finds {ListValues(get.Dropped)}, which "
            + $"{(get.Dropped.Length == 1 ? "is" : "are")} superseded.");

    private string Explain(PaperRequest.Put put)
    {
        var superseded = ListValues(put.Before.Siblings.Except(put.After.Siblings));
        var concurrent = ListValues(put.Before.Siblings.Intersect(put.After.Siblings));
        return $"{put.Coordinator} increments its counter, so {put.Value} has the clock {put.Version.Clock}."
            + (superseded == "" ? "" : $" It supersedes {superseded}{(history.IsReplicated ? "" : " on that node")}.")
            + (concurrent == "" ? "" : $" It is concurrent with {concurrent}.");
    }

    private (long, Emphasis)[] Cells(VectorClock clock, bool isReturned) =>
    [
        .. history.Nodes.Select(node => (clock.CounterOf(node),
            isReturned && clock.CounterOf(node) > 0 && clock.CounterOf(node) == Context.CounterOf(node)
                ? Emphasis.Chosen
                : Emphasis.None)),
    ];

    /// <summary>Returns a version that the last get returns and that supersedes the put, or null.</summary>
    private PaperRequest.Put? FindSuccessor(PaperRequest.Put put) =>
        Array.Find(Survivors, survivor => survivor.Version.Past.Covers(put.Version.Dot));

    private IEnumerable<string> DiagnoseValues(PaperRequest.Put[] named)
    {
        foreach (var put in named.Except(Survivors))
        {
            yield return FindSuccessor(put) is { } successor
                ? $"The value {put.Value} is superseded: the context of the put in step {successor.Step} includes it."
                : $"The value {put.Value} was stored only on {put.Coordinator}, which the last get does not read.";
        }

        if (Survivors.Except(named).Count() is > 0 and var missing)
        {
            var hint = named is [var only] && only == history.Puts.Last()
                ? "The last write does not win: a put supersedes only the versions that its context includes."
                : "A version survives unless the get also finds one whose clock is at least as high everywhere.";
            yield return $"Your answer is missing {CountedNoun.Format(missing, "value")}. {hint}";
        }
    }

    private IEnumerable<string> DiagnoseContext(VectorClock typed) =>
        Array.Exists(Survivors, put => put.Version.Clock.Equals(typed))
            ? ["Your context is the clock of only one sibling. Merge the clocks of all returned versions."]
            : history.Nodes.Where(node => typed.CounterOf(node) != Context.CounterOf(node))
                .Select(node => DiagnoseCounter(node, typed.CounterOf(node)));

    private string DiagnoseCounter(NodeId node, long typed)
    {
        var coordinated = history.Puts.Count(put => put.Coordinator == node);
        return typed < Context.CounterOf(node)
            ? $"The counter of {node} is too low: a returned version has a higher one."
            : typed <= coordinated ? $"The counter of {node} includes a put that the last get does not see."
            : typed == Survivors.Sum(put => put.Version.Clock.CounterOf(node))
                ? $"Take the highest counter of {node}, not the sum."
            : $"The counter of {node} is too high: only a put through {node} increments it, and a get never does.";
    }
}

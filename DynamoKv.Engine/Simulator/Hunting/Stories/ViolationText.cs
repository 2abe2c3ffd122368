using System.Text.RegularExpressions;
using DynamoKv.Engine.Checking.Histories.Sessions;
using DynamoKv.Engine.Hunting.Recording;
using DynamoKv.Engine.Scenarios.Assertions;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Engine.Hunting.Stories;

/// <summary>Explains a violation in the terms of the story, with client names instead of operation IDs.</summary>
internal static partial class ViolationText
{
    /// <summary>Returns a short sentence that says what it means to violate the assertion.</summary>
    public static string GetHeadline(Assertion assertion) => assertion switch
    {
        Assertion.NoLostWrites => "An acknowledged write is lost.",
        Assertion.NoResurrection => "A deleted value comes back.",
        Assertion.NoFalseSiblings => "A replaced value comes back as a sibling.",
        Assertion.SetComplete => "An acknowledged addition to a set is lost.",
        Assertion.Converged => "The replicas do not converge in time.",
        Assertion.StaleReads or Assertion.Regular => "A read misses an acknowledged write.",
        Assertion.FreshProbability => "Too many reads are stale.",
        Assertion.PbsMatches => "The share of stale reads differs from the model.",
        Assertion.Available => "Too few operations succeed.",
        Assertion.Latency => "Operations take too long.",
        Assertion.Recovered => "The service does not recover in time.",
        Assertion.NoWorse => "The service gets worse than it was.",
        Assertion.NobodySuspects => "A node is suspected of being down.",
        Assertion.Session { Guarantee: SessionGuarantee.ReadYourWrites } => "A client misses its own write.",
        Assertion.Session { Guarantee: SessionGuarantee.MonotonicReads } => "A client's reads go back in time.",
        Assertion.Session => "A client's operations take effect out of order.",
        Assertion.Linearizable => "No single order of the operations explains their results.",
        Assertion.Siblings => "A read returns too many siblings.",
        Assertion.HintsDrained => "A hint is not delivered in time.",
        Assertion.MerkleEqual => "The replicas still differ at the end of the run.",
        Assertion.Durable => "An acknowledged write is stored on too few disks.",
        Assertion.Eventually => "A node does not reach the expected state in time.",
        _ => "An assertion fails.",
    };

    public static string Describe(Assertion assertion, AssertionVerdict verdict, RecordedRun run)
    {
        var requests = run.Requests.ToLookup(request => $"{request.Operation}");
        var sentence = Reword(verdict.Sentence, id => requests[id].FirstOrDefault(), isDefinite: true);
        if (assertion is Assertion.Siblings siblings)
        {
            sentence = sentence.Replace(
                "the most of any read", $"but the limit is {siblings.Max}", StringComparison.Ordinal);
        }

        return $"Violation of '{verdict.Id}' ({verdict.Kind}): {sentence}";
    }

    /// <summary>Returns a verdict's sentence for a reader who sees neither the run's log nor its story.</summary>
    public static string DescribeWithoutRun(AssertionVerdict verdict) =>
        Reword(verdict.Sentence, _ => null, isDefinite: false);

    /// <param name="isDefinite">True if the reader already knows the operations, as in "the read".</param>
    private static string Reword(string sentence, Func<string, RecordedRequest?> findRequest, bool isDefinite)
    {
        var named = OperationName().Replace(Clutter().Replace(sentence, ""), match =>
        {
            var (request, value) = (findRequest(match.Groups["id"].Value), match.Groups["value"]);

            // A history records a delete that found no value as a read.
            var kind = request?.Kind == OperationKind.Delete ? "delete" : match.Groups["kind"].Value.ToLowerInvariant();
            var owner = match.Groups["owner"].Success ? match.Groups["owner"].Value
                : request?.Client is { } client ? $"{client}'s"
                : GetArticle(kind, isDefinite, isCapitalized: char.IsUpper(match.Value[0]));
            return $"{owner} {(kind == "put" ? "write" : kind)}{(value.Success ? $" of {value}" : "")}";
        });
        return Milliseconds().Replace(named, FormatTime);
    }

    private static string GetArticle(string kind, bool isDefinite, bool isCapitalized)
    {
        var article = isDefinite ? "the" : kind == "add" ? "an" : "a";
        return isCapitalized ? char.ToUpperInvariant(article[0]) + article[1..] : article;
    }

    private static string FormatTime(Match match)
    {
        var time = TimeSpan.FromMilliseconds(double.Parse(match.Groups["ms"].Value, CultureInfo.InvariantCulture));
        return match.Groups["at"].Success ? $"at {StoryText.FormatTime(time)}" : DurationText.Exact(time);
    }

    // Event numbers and operation IDs mean nothing without the log, and the story already shows the rest.
    [GeneratedRegex(@" \(events? [0-9, ]+\)| Active faults? at the time: .*$"
        + @"|(?<=final read) \([\w-]+#[0-9]+\)"
        + @"|(?<=at expiry) of [\w-]+#[0-9]+"
        + @"| The element was visible for [0-9.]+ ms[^.]*\."
        + @"|^1 of [0-9,]+ reads? was stale \([0-9.]+%\), above the limit of 0%\. ")]
    private static partial Regex Clutter();

    [GeneratedRegex(@"((?<owner>\S+'s( own)?) )?\b(?<kind>[Rr]ead|[Pp]ut|[Dd]elete|[Aa]dd|[Cc]ompare-and-set) "
        + @"(?<id>[\w-]+#[0-9]+)"
        + @"( \((?<value>'.*?')\))?( by \S+(?= returned| on ))?")]
    private static partial Regex OperationName();

    [GeneratedRegex(@"(?<at>\bat )?(?<![\w'])(?<ms>[0-9][0-9,]{0,14}\.[0-9]{1,3}) ms\b")]
    private static partial Regex Milliseconds();
}

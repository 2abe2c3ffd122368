using System.Text.RegularExpressions;
using DynamoKv.Engine.Checking.Histories.Sessions;
using DynamoKv.Engine.Scenarios.Assertions;
using DynamoKv.Engine.Scenarios.Running;

namespace DynamoKv.Engine.Hunting;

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

    public static string Describe(AssertionVerdict verdict, RecordedRun run)
    {
        var clients = run.Requests.Where(request => request.Operation is not null)
            .ToLookup(request => $"{request.Operation}", request => request.Client);
        var sentence = OperationName().Replace(Clutter().Replace(verdict.Sentence, ""), match =>
        {
            var (kind, value) = (match.Groups["kind"].Value.ToLowerInvariant(), match.Groups["value"]);
            var owner = clients[match.Groups["id"].Value].FirstOrDefault() is { } client ? $"{client}'s"
                : char.IsUpper(match.Value[0]) ? "The" : "the";
            return $"{owner} {(kind == "put" ? "write" : kind)}{(value.Success ? $" of {value}" : "")}";
        });
        return $"Violation of '{verdict.Id}' ({verdict.Kind}): {Milliseconds().Replace(sentence, FormatTime)}";
    }

    private static string FormatTime(Match match)
    {
        var time = TimeSpan.FromMilliseconds(double.Parse(match.Groups["ms"].Value, CultureInfo.InvariantCulture));
        return match.Groups["at"].Success ? $"at {StoryText.FormatTime(time)}" : StoryText.FormatDuration(time);
    }

    // The story already shows the faults, and event numbers mean nothing without the log.
    [GeneratedRegex(@" \(events? [0-9, ]+\)| Active faults? at the time: .*$")]
    private static partial Regex Clutter();

    [GeneratedRegex(@"\b(?<kind>[Rr]ead|[Pp]ut|[Dd]elete|[Aa]dd) (?<id>[\w-]+#[0-9]+)( \((?<value>'.*?')\))?")]
    private static partial Regex OperationName();

    [GeneratedRegex(@"(?<at>\bat )?(?<![\w'])(?<ms>[0-9][0-9,]{0,14}\.[0-9]{1,3}) ms\b")]
    private static partial Regex Milliseconds();
}

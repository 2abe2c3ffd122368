using System.IO.Hashing;
using DynamoKv.Client;
using DynamoKv.Engine.Hunting.Stories;
using DynamoKv.Engine.RunRecords;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Testing.Hosted;

namespace DynamoKv.Engine.Testing.Search;

/// <summary>Writes the message and the replay page for a test that failed.</summary>
internal static class FailureReport
{
    public const int MaxMessageLines = 24;

    private const int MaxPageLines = 1_000;
    private const int MaxNameLength = 60;

    private const string UnavailabilityAdvice =
        "Nothing caught this exception. Requests can fail while nodes or the network are down, so the application or "
        + "the test must handle unavailability: catch DynamoKvException, and then retry or report the error. Before "
        + "the test reads its final result, call world.SettleAsync() to end all faults.";

    /// <param name="methodName">The name of the test's method or lambda, which names the page.</param>
    public static SimulationFailedException Create(FailedRun failure, string folder, string methodName)
    {
        var result = failure.Result;
        var (summary, cause) = (Summarize(failure), DescribeCause(result));
        var story = FailureStory.Format(WorldStory.Tell(result, MaxMessageLines)).TrimEnd();
        var statement = WorldCaseText.FormatStatement(failure.Case);
        var page = RenderPage(result, summary, cause, statement, namesHolders: false);
        var (path, pageLine) = WritePage(page, folder, methodName);
        string?[] paragraphs =
        [
            summary,
            cause,
            IsUnavailability(result) ? UnavailabilityAdvice : null,
            story.Length == 0 ? "The test sent no requests." : $"What happened:\n{story}",
            $"To reproduce this run, pass the same test to:\n  {statement}",
            pageLine,
        ];
        var inner = result.Exception ?? new TimeoutException(result.Problem!.Message);
        return new SimulationFailedException(string.Join("\n\n", paragraphs.OfType<string>()), inner)
        {
            Run = failure.Run,
            Story = story,
            FaultCount = failure.FaultCount,
            Case = WorldCaseText.Format(failure.Case),
            ReplayPath = path,
        };
    }

    /// <param name="reproduction">The statement or command that repeats the run.</param>
    public static string RenderPage(
        WorldRunResult result, string summary, string cause, string reproduction, bool namesHolders) =>
        ReplayHtmlRenderer.RenderFailedTest(
            summary,
            cause,
            WorldStory.Tell(result, MaxPageLines, namesHolders),
            reproduction,
            result.Run.Nodes,
            result.Log,
            result.Attempts.Select(one => new ReplayRequest(
                one.Request!.Operation,
                one is { Steps: not null, Operation: OperationKind.Get } ? $"{one.Client}'s precondition check"
                    : one.Client == TestCluster.UnnamedUser ? null
                    : one.Client,
                IsUnheard: one.Outcome is AttemptOutcome.ConnectionLost or AttemptOutcome.Abandoned)));

    /// <summary>Returns the test's own failure, followed by the reason that the run could not finish.</summary>
    public static string DescribeCause(WorldRunResult result)
    {
        var thrown = result.Exception is { } error ? $"{error.GetType().Name}: {error.Message.TrimEnd()}" : null;
        return string.Join("\n\n", new[] { thrown, result.Problem?.Message }.OfType<string>());
    }

    public static string DescribeMisuse(WorldCase worldCase, WorldRunResult result, int run)
    {
        var story = FailureStory.Format(WorldStory.Tell(result, MaxMessageLines)).TrimEnd();
        return DescribeCause(result)
            + (story.Length == 0 ? "" : $"\n\nWhat happened in run {run} until then:\n{story}")
            + $"\n\nTo debug this run, pass the same test to:\n  {WorldCaseText.FormatStatement(worldCase)}";
    }

    private static bool IsUnavailability(WorldRunResult result) => result is
    {
        Problem: null,
        Exception: DynamoKvException
        {
            Error: DynamoKvError.Unreachable or DynamoKvError.ConnectionLost or DynamoKvError.Timeout
                or DynamoKvError.Unavailable,
        },
    };

    private static string Summarize(FailedRun failure)
    {
        var hasOwnFaults = failure.Result.Notes.Any(note => note.Kind == WorldNoteKind.ClientFault)
            || failure.Result.Attempts.Any(attempt => attempt.Loss is not null)
            || !FailureStory.DescribeFaults(failure.Result.Log).IsEmpty;
        string?[] sentences =
        [
            $"{failure.Headline}.",
            failure.FaultCount > 0 ? $"It fails with {CountedNoun.Format(failure.FaultCount, "generated fault")}."
                : hasOwnFaults ? "It fails with only the faults that it injects itself."
                : "It fails with no fault at all.",
            failure.HasVariedLatency ? "Message latencies vary in this run, so replicas can lag behind." : null,
            failure.IsPartlyShrunk ? "Shrinking stopped early, so a smaller failure may exist." : null,
            failure.HasVaryingData
                ? "Every replay failed, but the requests differed. For exact replays, use world.Random and world.Time "
                    + "instead of Guid.NewGuid() and DateTime.Now."
                : null,
            ScenarioAssumptions.DescribeProtocol(failure.Case.File),
        ];
        return string.Join(' ', sentences.OfType<string>());
    }

    // The name depends on the content, so tests that run in parallel never overwrite each other's pages.
    private static (string? Path, string Line) WritePage(string page, string folder, string methodName)
    {
        // The compiler names a lambda after the method that contains it, such as "<No_item_is_lost>b__0".
        var name = string.Concat(methodName.Split('>')[0].Where(c => char.IsAsciiLetterOrDigit(c) || c == '_')
            .Take(MaxNameLength));
        var bytes = Encoding.UTF8.GetBytes(page);
        var path = Path.Combine(folder, $"{(name.Length == 0 ? "test" : name)}-{XxHash32.HashToUInt32(bytes):x8}.html");
        try
        {
            Directory.CreateDirectory(folder);
            using var file = new FileStream(path, FileMode.OpenOrCreate, FileAccess.Write, FileShare.ReadWrite);
            file.Write(bytes);
            file.SetLength(bytes.Length);
            return (path, $"Replay page: {path}");
        }
        catch (Exception exception) when (exception is IOException or UnauthorizedAccessException)
        {
            return (null, $"The replay page could not be written to {folder}. "
                + $"Set SimulateOptions.OutputFolder to a writable folder. {exception.Message}");
        }
    }
}

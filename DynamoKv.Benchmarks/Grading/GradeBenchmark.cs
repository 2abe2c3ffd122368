using System.Diagnostics;
using System.Text.Json;
using DynamoKv.Engine.Assignments;
using DynamoKv.Engine.Challenges;
using DynamoKv.Engine.Practice;
using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Simulation;
using DynamoKv.Web.Cli;
using DynamoKv.Web.Cli.Grade;
using DynamoKv.Web.Sessions.Library;

namespace DynamoKv.Benchmarks.Grading;

/// <summary>Times the 'grade' command, including its replays, on different submissions in both forms.</summary>
internal static class GradeBenchmark
{
    private const int DefaultCount = 200;
    private const int QuestionsPerTopic = 2;
    private const int TopicCount = 5; // A new topic must not change the workload of the published timing.

    public static async Task<int> RunAsync(string[] arguments)
    {
        var count = DefaultCount;
        if (arguments is not [] && !(arguments is [var text] && int.TryParse(text, out count) && count > 0))
        {
            await Console.Error.WriteLineAsync($"Usage: grade [number of submissions, default {DefaultCount}]");
            return 2;
        }

        Console.WriteLine(string.Create(CultureInfo.InvariantCulture, $"Processors: {Environment.ProcessorCount}\n"));
        Console.WriteLine("| Assignment | Submissions | Solved | Time | Output |\n|---|---|---|---|---|");
        await MeasureAsync("Scenario", CreateScenarios(count));
        await MeasureAsync("3 challenges and questions on every topic", CreateHomework(count));
        return 0;
    }

    /// <summary>Each student isolates a random node at a random time, and exports the run as the Lab does.</summary>
    private static (string Assignment, string[] Submissions) CreateScenarios(int count)
    {
        var path = Path.Combine(BuiltInScenarios.DefaultRoot, "stale-read-under-partition.yaml");
        var file = ScenarioReader.Require(File.ReadAllText(path)) with { Faults = [] };
        var random = new DeterministicRandom(1);
        return (ScenarioWriter.Write(file), [.. Enumerable.Range(0, count).Select(_ => Play())]);

        string Play()
        {
            using var run = new SimulationRun(file.ToScenario(), new MemoryStoreFactory());
            var node = run.Nodes[random.NextInt32(run.Nodes.Length)];
            run.RunUntil(new Instant(3_100_000 + random.NextInt32(800_000)));
            run.Apply(new PartitionAction("partition", [[node], run.Nodes.Remove(node)]));
            run.RunUntil(run.Now + TimeSpan.FromSeconds(3));
            run.Apply(new HealAction("partition"));
            return ScenarioWriter.Write(SavedScenario.Of(file, run));
        }
    }

    /// <summary>Two in three students hand in the par solutions. The rest omit a move and guess settings.</summary>
    private static (string Assignment, string[] Submissions) CreateHomework(int count)
    {
        Challenge[] library = [.. ChallengeLibrary.BuiltIn.All.Select(entry => entry.Challenge).OfType<Challenge>()];
        Challenge[] challenges =
        [
            library.First(challenge => challenge.BreakIt is not null),
            library.Last(challenge => challenge.BreakIt is not null),
            library.First(challenge => challenge.FixIt is not null),
        ];
        var text = "dynamokv_assignment: 1\nid: benchmark\ntitle: Benchmark\nitems:\n"
            + string.Concat(challenges.Select(challenge => $"  - challenge: {challenge.Id}\n"))
            + string.Concat(PracticeTopics.All.Take(TopicCount).Select(topic =>
                $"  - {{ questions: {topic.Id()}, count: {QuestionsPerTopic} }}\n"));
        var assignment = AssignmentReader.Read(text, GradeCommand.BuiltInSources).Assignment!;
        var random = new DeterministicRandom(1);
        return (text, [.. Enumerable.Range(1, count).Select(Submit)]);

        string Submit(int number)
        {
            var submission = new Submission(assignment.Id, string.Create(CultureInfo.InvariantCulture, $"s{number}"));
            var variant = new AssignmentVariant(assignment, submission.Student);
            foreach (var item in assignment.Items)
            {
                submission = submission.With(item.Id, item is AssignmentItem.OfChallenge puzzle
                    ? new ItemAnswer.ToChallenge(Answer(variant.ChallengeOf(puzzle), isRight: number % 3 != 0))
                    : new ItemAnswer.ToQuestions(
                        [.. variant.QuestionsOf((AssignmentItem.OfQuestions)item).Select(one => one.Answer)]));
            }

            return SubmissionWriter.Write(submission);
        }

        ChallengeAnswer Answer(Challenge challenge, bool isRight) => isRight ? challenge.Solution! : new()
        {
            Moves = [.. challenge.Solution!.Moves.SkipLast(1)],
            Settings = (challenge.FixIt?.Settings ?? []).ToImmutableSortedDictionary(
                setting => setting.Id,
                setting => setting.Choices[random.NextInt32(setting.Choices.Length)],
                StringComparer.Ordinal),
        };
    }

    private static async Task MeasureAsync(string title, (string Assignment, string[] Submissions) input)
    {
        var root = Directory.CreateTempSubdirectory("dynamokv-grade-");
        try
        {
            var (submissions, results) = (root.CreateSubdirectory("in"), root.CreateSubdirectory("out"));
            var assignment = Path.Combine(root.FullName, "assignment.yaml");
            await File.WriteAllTextAsync(assignment, input.Assignment);
            foreach (var (index, text) in input.Submissions.Index())
            {
                await File.WriteAllTextAsync(Path.Combine(submissions.FullName, $"s{index + 1}.yaml"), text);
            }

            await using var output = new StringWriter();
            string[] command = ["grade", assignment, submissions.FullName, "--out", results.FullName, "--json"];
            var stopwatch = Stopwatch.StartNew();
            await CommandLine.ParseArguments(command).InvokeAsync(output, TextWriter.Null);
            var seconds = stopwatch.Elapsed.TotalSeconds;
            using var json = JsonDocument.Parse(output.ToString());
            var grades = json.RootElement.GetProperty("grades").EnumerateArray().ToList();
            var bytes = results.EnumerateFiles("*", SearchOption.AllDirectories).Sum(file => file.Length);
            Console.WriteLine(string.Create(
                CultureInfo.InvariantCulture,
                $"| {title} | {grades.Count} | {grades.Count(grade => grade.GetProperty("solved").GetBoolean())} "
                + $"| {seconds:N1} s | {bytes / 1048576.0:N1} MiB |"));
        }
        finally
        {
            root.Delete(recursive: true);
        }
    }
}

using DynamoKv.Engine.Scenarios;
using DynamoKv.Engine.Scenarios.Running;
using DynamoKv.Engine.Simulation;
using DynamoKv.Engine.Simulation.Clients;
using static DynamoKv.Engine.Texts.NumberText;
using static System.FormattableString;

namespace DynamoKv.Engine.Grading;

/// <summary>The teacher's scenario with a student's moves added to its starting position.</summary>
internal sealed class MergedScenario
{
    // Leaves room for a suffix within the length limit of a fault ID.
    private const int MaxRenamedIdLength = 30;

    private readonly List<string> _notes = [];

    /// <param name="start">The starting position, without a sweep.</param>
    /// <param name="teacherLines">The teacher's moves in every cell of the sweep. An export repeats one cell.</param>
    public MergedScenario(ScenarioFile start, ScenarioMoves submitted, IReadOnlySet<string> teacherLines)
    {
        var given = ScenarioMoves.Of(start);
        var otherCells = teacherLines.Except(given.Lines).ToHashSet();
        var faults = Interleave(given.Faults, submitted.Faults, ScenarioMoves.Identify, otherCells, (_, _) => false);
        var script = Interleave(given.Script, submitted.Script, ScenarioMoves.Identify, otherCells, (_, _) => false);
        var byHand = Interleave(given.ByHand, submitted.ByHand, ScenarioMoves.Identify, otherCells, IsDueBefore);
        Added = new ScenarioMoves(SelectAdded(faults), SelectAdded(script), SelectAdded(byHand));

        var faultIds = ChooseNewIds(given.Faults.Select(fault => fault.Id), Added.Faults.Select(fault => fault.Id));
        var stepIds = ChooseNewIds(given.Script.Select(step => step.Id), Added.Script.Select(step => step.Id));
        var merged = new ScenarioMoves(
            Map(faults, fault => fault with { Id = faultIds.GetValueOrDefault(fault.Id, fault.Id) }),
            Map(script, step => Rename(step, id => stepIds.GetValueOrDefault(id, id))),
            Map(byHand, line => line.Action is HealAction heal && faultIds.TryGetValue(heal.Fault, out var id)
                ? line with { Action = new HealAction(id) }
                : line));
        var file = RemoveLateMoves(merged, start).ApplyTo(start);

        // The scenario language does not accept a workload without requests.
        File = file.Workload is { Clients: 0, Script: [] } ? file with { Workload = null } : file;
    }

    /// <summary>The scenario to run. It has not been validated.</summary>
    public ScenarioFile File { get; }

    /// <summary>The submitted moves that are not part of the starting position, as the student wrote them.</summary>
    public ScenarioMoves Added { get; }

    /// <summary>Describes the moves that were renamed or left out.</summary>
    public IReadOnlyList<string> Notes => _notes;

    /// <summary>
    /// Lists each of the teacher's moves once, in the teacher's order, with the student's moves where the student put
    /// them. The order matters because simultaneous moves run in list order.
    /// </summary>
    /// <param name="comesFirst">Whether a teacher's move that the submission omits precedes a student's move.</param>
    private static List<(T Move, bool IsAdded)> Interleave<T>(
        ImmutableArray<T> given,
        ImmutableArray<T> submitted,
        Func<T, string> identify,
        HashSet<string> ignored,
        Func<T, T, bool> comesFirst)
    {
        List<string?> unmatched = [.. given.Select(identify)];
        List<(T, bool)> merged = [];
        var next = 0;
        foreach (var move in submitted)
        {
            var line = identify(move);
            var match = unmatched.IndexOf(line);
            while (next < given.Length && (match >= 0 ? next <= match : comesFirst(given[next], move)))
            {
                merged.Add((given[next++], false));
            }

            if (match >= 0)
            {
                unmatched[match] = null;
            }
            else if (!ignored.Contains(line))
            {
                merged.Add((move, true));
            }
        }

        return [.. merged, .. given.Skip(next).Select(move => (move, false))];
    }

    // An export that ends at some instant omits the teacher's actions that were still pending at that instant.
    private static bool IsDueBefore(ManualAction given, ManualAction added) =>
        given.At < added.At || (given.At == added.At && added.AfterStep is null);

    private static ImmutableArray<T> SelectAdded<T>(List<(T Move, bool IsAdded)> moves) =>
        [.. moves.Where(entry => entry.IsAdded).Select(entry => entry.Move)];

    private static ImmutableArray<T> Map<T>(List<(T Move, bool IsAdded)> moves, Func<T, T> changeAdded) =>
        [.. moves.Select(entry => entry.IsAdded ? changeAdded(entry.Move) : entry.Move)];

    private static ScriptStep Rename(ScriptStep step, Func<string, string> rename) => step with
    {
        Id = rename(step.Id),
        Start = step.Start is ScriptStart.After after ? after with { Step = rename(after.Step) } : step.Start,
        Ask = step.Ask switch
        {
            ScriptOperation.Put { Context: ScriptContext.OfStep source } put =>
                put with { Context = new ScriptContext.OfStep(rename(source.Step)) },
            ScriptOperation.Delete { Context: ScriptContext.OfStep source } delete =>
                delete with { Context = new ScriptContext.OfStep(rename(source.Step)) },
            _ => step.Ask,
        },
    };

    // A student who edits one of the teacher's moves cannot replace it, so both versions run.
    private Dictionary<string, string> ChooseNewIds(IEnumerable<string> given, IEnumerable<string> added)
    {
        HashSet<string> taken = [.. given, .. added];
        var newIds = added.Intersect(given).ToDictionary(id => id, id => Enumerable.Range(2, taken.Count + 1)
            .Select(number => Invariant($"{id[..Math.Min(id.Length, MaxRenamedIdLength)]}-{number}"))
            .First(taken.Add));
        if (newIds.Count > 0)
        {
            _notes.Add("The assignment's moves cannot be changed, so the student's versions ran in addition: "
                + $"{string.Join(", ", newIds.Select(pair => $"{pair.Key} as {pair.Value}"))}.");
        }

        return newIds;
    }

    // As in the Lab, planned faults start only before 'until', and manual actions run until the end of the run.
    private ScenarioMoves RemoveLateMoves(ScenarioMoves moves, ScenarioFile start)
    {
        var (until, end) = (Instant.After(start.Until), Instant.After(ScenarioRunner.GetDuration(start)));
        var timely = moves with
        {
            Faults = moves.Faults.RemoveAll(fault => fault.EarliestStart >= until),
            ByHand = moves.ByHand.RemoveAll(line => line.At > end),
        };
        if (timely.Count < moves.Count)
        {
            _notes.Add($"Ignored {FormatCount(moves.Count - timely.Count, "late move", "late moves")}: the "
                + $"assignment's faults end at {ScenarioValueFormatter.FormatDuration(until.SinceStart)}, and its run "
                + $"ends at {ScenarioValueFormatter.FormatDuration(end.SinceStart)}.");
        }

        return timely;
    }
}

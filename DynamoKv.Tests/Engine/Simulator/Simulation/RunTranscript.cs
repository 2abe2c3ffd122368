using DynamoKv.Engine.Projections;

namespace DynamoKv.Tests.Simulation;

/// <summary>Builds a transcript of a run's captions, followed by the final state of each node.</summary>
internal static class RunTranscript
{
    public static IEnumerable<string> Build(SimulationRun run)
    {
        var snapshot = ClusterSnapshot.Before(run.Scenario.Members.Select(member => member.Id));
        foreach (var entry in run.Log)
        {
            var caption = Narration.Of(entry, snapshot);
            snapshot = snapshot.Apply(entry);
            if (caption is not null)
            {
                yield return string.Create(CultureInfo.InvariantCulture, $"{entry.At} s  {caption.Text}");
            }
        }

        yield return $"Final state at {run.Now} s:";
        foreach (var node in run.Nodes)
        {
            yield return $"  {node}: {(run.IsUp(node) ? "up" : "down")}; stores {FormatRows(run, node)}{FormatHints(run, node)}";
        }
    }

    private static string FormatRows(SimulationRun run, NodeId node)
    {
        var rows = run.Rows(node);
        return rows.Count == 0 ? "nothing" : string.Join(", ", rows.Select(row => FormatRow(row.Key, row.Value)));
    }

    private static string FormatRow(Key key, SiblingSet versions) =>
        $"{key} = {string.Join(" | ", versions.Siblings.Select(FormatSibling))}";

    private static string FormatSibling(Sibling sibling) => $"{(sibling.IsTombstone ? "(deleted)" : sibling.ValueAsText())} [{sibling.Dot} after {sibling.Past}]";

    private static string FormatHints(SimulationRun run, NodeId node)
    {
        var targets = run.Inspect(node)?.Handoff.Targets ?? [];
        return targets.IsEmpty ? "" : $"; has {string.Join(", ", targets.Select(target => $"{target.Count} hint(s) for {target.Target}"))}";
    }
}

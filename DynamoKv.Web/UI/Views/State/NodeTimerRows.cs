using DynamoKv.Engine.Projections.States;

namespace DynamoKv.Web.UI.Views.State;

/// <summary>Builds rows for a node's pending timers from logged start times and configured durations.</summary>
internal static class NodeTimerRows
{
    public static IEnumerable<NodeStateRow> Build(NodeView view, NodeMemory memory, NodeOptions options, Instant now)
    {
        foreach (var operation in memory.Operations)
        {
            var timeout = (operation.Timeout ?? options.RequestTimeout) + (operation.IsCoordinated ? TimeSpan.Zero : options.ForwardGrace);
            yield return CreateRow(
                TextTemplate.Format(StateText.TimesOut, operation.Operation),
                StateLabels.FormatTimeUntil(StateText.DueIn, operation.Since + timeout, now));
        }

        foreach (var (peer, peerState) in memory.Peers)
        {
            if (peerState.PassedBySince is { } since)
            {
                yield return CreateRow(
                    TextTemplate.Format(StateText.NextAttempt, peer),
                    StateLabels.FormatTimeUntil(StateText.DueInAbout, since + options.SuspicionPeriod, now));
            }
        }

        foreach (var hints in view.KeptHints)
        {
            if (options.Handoff is { } handoff)
            {
                yield return CreateRow(
                    TextTemplate.Format(StateText.HintExpires, hints.Target),
                    StateLabels.FormatTimeUntil(StateText.DueIn, hints.Oldest + handoff.MaxAge, now));
            }
        }

        if (memory.ComparedAt is { } compared && options.AntiEntropy is { } repair)
        {
            yield return CreateRow(
                StateText.NextComparison, StateLabels.FormatTimeUntil(StateText.DueInAbout, compared + repair.Every, now));
        }
    }

    private static NodeStateRow CreateRow(string name, string value) => new(StateText.GroupTimers, name, value);
}

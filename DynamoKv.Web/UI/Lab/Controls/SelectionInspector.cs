using DynamoKv.Web.UI.Views;
using DynamoKv.Web.UI.Views.Flow;
using DynamoKv.Web.UI.Views.Labels;
using DynamoKv.Web.UI.Views.Log;

namespace DynamoKv.Web.UI.Lab.Controls;

/// <summary>Builds the inspector sections by comparing the snapshot at the cursor with the previous snapshot.</summary>
public static class SelectionInspector
{
    /// <summary>Returns one section per selected item.</summary>
    /// <param name="before">The snapshot one event earlier, or null to skip change detection.</param>
    public static IReadOnlyList<InspectorSection> BuildSections(IClusterSession session, ClusterSnapshot now, ClusterSnapshot? before, Selection selection)
    {
        var sections = new List<InspectorSection>();
        if (selection.Event is { } number && session.ReadLog(number, 1) is [var entry])
        {
            sections.Add(new InspectorSection(TextTemplate.Format(LabText.EventTitle, number),
                [.. DescribeEvent(entry).Select(property => new InspectorProperty(property.Name, property.Value, false))]));
        }

        AddSection(sections, selection.Message, LabText.MessageTitle, (snapshot, message) => DescribeMessage(session, snapshot, message), now, before);
        AddSection(sections, selection.Operation, LabText.OperationTitle, DescribeOperation, now, before);
        AddSection(sections, selection.Node, LabText.NodeTitle, DescribeNode, now, before);
        AddSection(sections, selection.IsKeyHiddenForPrediction ? null : selection.Key, LabText.KeyTitle, (snapshot, key) => DescribeKey(session, snapshot, key), now, before);
        return sections;
    }

    private static void AddSection<T>(
        List<InspectorSection> sections, T? selected, string title, Func<ClusterSnapshot, T, IEnumerable<(string Name, string Value)>> getProperties, ClusterSnapshot now, ClusterSnapshot? before)
        where T : struct
    {
        if (selected is { } item)
        {
            var old = before is null ? null : getProperties(before, item).ToLookup(property => property.Name, property => property.Value);
            sections.Add(new InspectorSection(
                TextTemplate.Format(title, item),
                [.. getProperties(now, item).Select(property => new InspectorProperty(property.Name, property.Value, old is not null && !old[property.Name].Contains(property.Value)))]));
        }
    }

    private static IEnumerable<(string Name, string Value)> DescribeEvent(LogEntry entry) =>
    [
        (LabText.Details, TextTemplate.Format("{0} {1}", LogEventFormatter.FormatName(entry.What), LogEventFormatter.FormatDetail(entry.What))),
        (LabText.Node, LogEventFormatter.FormatLocation(entry) ?? LogText.LogSystem),
        (LabText.Time, TextTemplate.FormatTime(entry.At)),
        (LabText.Cause, entry.Cause == 0 ? "–" : TextTemplate.Format("{0}", entry.Cause)),
    ];

    private static IEnumerable<(string Name, string Value)> DescribeMessage(
        IClusterLog log, ClusterSnapshot snapshot, long number)
    {
        if (!snapshot.InFlight.TryGetValue(number, out var message))
        {
            return LostMessageFinder.Find(log, number, snapshot.EventNumber) is { } lost
                ? [
                    (LabText.State, TextTemplate.Format(FlowText.Lost, FlowFormatter.FormatDropReason(lost.Reason))),
                    (LabText.Route, TextTemplate.Format("{0} → {1}", lost.Sender, lost.Receiver)),
                ]
                : [(LabText.State, LabText.NotInFlight)];
        }

        return
        [
            (LabText.State, LabText.InFlight), (LabText.Details, LogEventFormatter.FormatName(message.Message)),
            (LabText.Route, TextTemplate.Format("{0} → {1}", message.Sender, message.Receiver)), (LabText.Sent, TextTemplate.FormatTime(message.SentAt)),
            (LabText.Arrival, message.ArrivesAt is { } arrival ? TextTemplate.FormatTime(arrival) : LabText.Never),
        ];
    }

    private static IEnumerable<(string Name, string Value)> DescribeOperation(ClusterSnapshot snapshot, OperationId id)
    {
        if (snapshot.Operations.FindLast(operation => operation.Id == id) is not { } view)
        {
            return [(LabText.State, LabText.NotObserved)];
        }

        return
        [
            (LabText.Details, TextTemplate.Format("{0} {1}", view.Kind.ToString().ToLowerInvariant(), view.Key)),
            (LabText.State, OperationFormatter.FormatState(view.State)),
            (LabText.Coordinator, view.Coordinator?.Value ?? "–"),
            (LabText.Replicas, TextTemplate.FormatList(view.Replicas)),
            (LabText.Responses, TextTemplate.Format(LabText.ResponseCount, view.Reached, view.Required)),
            (LabText.Time, TextTemplate.FormatTime(view.StartedAt)),
            (LabText.Ended, view.EndedAt is { } end ? TextTemplate.Format(LabText.OutcomeAfter, TextTemplate.FormatTime(end), (end - view.StartedAt).TotalMilliseconds) : "–"),
        ];
    }

    private static IEnumerable<(string Name, string Value)> DescribeNode(ClusterSnapshot snapshot, NodeId id)
    {
        if (!snapshot.Nodes.TryGetValue(id, out var node))
        {
            return [(LabText.State, LabText.NotObserved)];
        }

        if (!node.AreCountsKnown)
        {
            return [(LabText.State, NodeConditionFormatter.GetLabel(node)), (LabText.Keys, RunPageText.ConditionUnknown)];
        }

        return
        [
            (LabText.State, NodeConditionFormatter.GetLabel(node)), (LabText.Started, node.StartedAt is { } start ? TextTemplate.FormatTime(start) : "–"),
            (LabText.Keys, TextTemplate.Format("{0}", node.KeyCount)), (LabText.Suspects, TextTemplate.FormatList(node.SuspectedPeers)),
            (LabText.Hints, TextTemplate.FormatList(node.KeptHints.Select(kept => TextTemplate.Format("{0} → {1}", kept.Count, kept.Target)))),
            (LabText.Operations, TextTemplate.Format("{0}", snapshot.Operations.Count(operation => operation.State == OperationState.Running && operation.Coordinator == id))),
            (LabText.Messages, TextTemplate.Format("{0}", snapshot.InFlight.Values.Count(message => message.Sender == id || message.Receiver == id))),
        ];
    }

    private static IEnumerable<(string Name, string Value)> DescribeKey(IClusterSession session, ClusterSnapshot snapshot, Key key)
    {
        var placement = session.PlacementAt(snapshot.EventNumber);
        var replicas = placement.Current.PreferenceListOf(key, placement.Quorum.N);
        yield return (LabText.Preference, string.Join(" → ", replicas));
        foreach (var node in snapshot.Nodes.Values)
        {
            if (node.Rows.TryGetValue(key, out var versions))
            {
                var numbering = WriteNumberIndex.Get(session, key);
                var name = TextTemplate.Format(LabText.OnNode, node.Id);
                yield return (name, SiblingListFormatter.Format(versions, numbering.Format));
            }
        }
    }
}

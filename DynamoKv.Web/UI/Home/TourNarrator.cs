using DynamoKv.Web.UI.Lab.Views.Ring;

namespace DynamoKv.Web.UI.Home;

/// <summary>Describes the tour from the nodes' state and the responses, in terms that the tour has explained.</summary>
internal sealed class TourNarrator(TourState state, TourCluster cluster)
{
    private const int MaxValueLength = 24;

    public string Subtitle => cluster.MemberCount == 1 ? StartText.SubtitleOneNode
        : TextTemplate.Format(StartText.Subtitle, Spell(cluster.MemberCount), Spell(cluster.Quorum.N));

    public string Outcome => state.Step switch
    {
        TourStep.Write => DescribeWrite(),
        TourStep.Crash => DescribeCrash(),
        TourStep.Read => DescribeRead(),
        TourStep.Restart => DescribeRestart(),
        _ => JoinSentences(DescribeFailedWrites(), DescribeSplit()),
    };

    public string ButtonLabel => state.Next switch
    {
        TourStep.Write => TextTemplate.Format(StartText.DoWrite, Tour.FirstValue),
        TourStep.Crash => TextTemplate.Format(StartText.DoCrash, cluster.Victim),
        TourStep.Read => StartText.DoRead,
        TourStep.Restart => TextTemplate.Format(StartText.DoRestart, Join(state.Crashed)),
        TourStep.Split => cluster.SeparatedReplica is null ? StartText.DoSplit : StartText.DoWriteBoth,
        _ => StartText.DoLearn,
    };

    /// <summary>The failures that the open step does not mention. Empty if there are none.</summary>
    public string OtherFailures
    {
        get
        {
            var mentioned = state.Step is TourStep.Crash or TourStep.Read ? state.Crashed : [];
            var isSplitMentioned = state is { Step: TourStep.Split, IsStepComplete: false };
            return JoinSentences(
                DescribeDown([.. cluster.GetNodes(NodeCondition.Down).Except(mentioned)]),
                DescribeNodes(cluster.GetNodes(NodeCondition.Paused), StartText.IsPaused, StartText.ArePaused),
                isSplitMentioned ? "" : Partition);
        }
    }

    /// <summary>Names the nodes that are separated. Empty if all nodes can reach each other.</summary>
    public string Partition
    {
        get
        {
            var nodes = cluster.Snapshot.Nodes.Keys;
            var cuts =
                from node in nodes
                let far = nodes.Where(other => cluster.Snapshot.IsCut(node, other)).ToArray()
                where far.Length > 0
                let near = nodes.Where(one => far.All(other => cluster.Snapshot.IsCut(one, other)))
                select TextTemplate.Format(StartText.IsSplit, Join(near), Join(far));
            return cluster.Snapshot.Faults.IsEmpty ? "" : cuts.FirstOrDefault("");
        }
    }

    public static string GetTitle(TourStep step) => step switch
    {
        TourStep.Write => StartText.StepWrite,
        TourStep.Crash => StartText.StepCrash,
        TourStep.Read => StartText.StepRead,
        TourStep.Restart => StartText.StepRestart,
        _ => StartText.StepSplit,
    };

    private string DescribeWrite()
    {
        if (state.IsStepComplete)
        {
            var confirmation = state.Response is not { Replicas: var replicas } ? ""
                : TextTemplate.Format(StartText.Written, Spell(replicas.Required), Join(replicas.Succeeded.Order()));
            return JoinSentences(DescribeStored(StartText.StoredOn, cluster.Holders), confirmation);
        }

        return state.Response is not null ? StartText.WriteFailed : JoinSentences(
            TextTemplate.Format(StartText.Intro, TourCluster.Key, Join(cluster.Replicas)),
            cluster.Holders.Length == 0 ? StartText.IntroEmpty : StartText.IntroUsed);
    }

    private string DescribeCrash() => JoinSentences(
        DescribeDown([.. state.Crashed]),
        DescribeStored(StartText.StillOn, [.. cluster.Holders.Except(state.Crashed)]), StartText.AskRead);

    private string DescribeRead()
    {
        var (needed, total) = (Spell(cluster.Quorum.R), Spell(cluster.Replicas.Length));
        var outcome = state.Response switch
        {
            null => "",
            ClientResponse.Read read => TextTemplate.Format(
                StartText.ReadSucceeded, needed, total, Join(read.Replicas.Succeeded.Order()),
                Quote(TourCluster.FormatValues(read.Versions))),
            _ => TextTemplate.Format(StartText.ReadFailed, needed, total),
        };
        return JoinSentences(DescribeDown([.. state.Crashed]), outcome);
    }

    private string DescribeRestart() => JoinSentences(
        DescribeNodes([.. state.Crashed], StartText.IsBack, StartText.AreBack),
        DescribeStored(StartText.StoredOn, cluster.Holders), StartText.AskSplit);

    private string DescribeFailedWrites() => state.FailedValues.IsEmpty ? ""
        : TextTemplate.Format(StartText.SplitWriteFailed, Quote([.. state.FailedValues]));

    private string DescribeSplit()
    {
        if (!state.IsStepComplete)
        {
            return JoinSentences(Partition, state.Response is null ? StartText.AskWriteBoth : StartText.SplitFailed);
        }

        if (state.Response is not ClientResponse.Read read)
        {
            return TextTemplate.Format(StartText.SiblingsStored, Quote(cluster.GetValues(cluster.Replicas)));
        }

        var values = TourCluster.FormatValues(read.Versions);
        return TextTemplate.Format(values.Length > 1 ? StartText.Siblings : StartText.NoSiblings, Quote(values));
    }

    private string DescribeStored(string template, NodeId[] holders) => holders.Length == 0 ? StartText.NotStored
        : JoinSentences([.. holders.GroupBy(node => Quote(cluster.GetValues([node])))
            .Select(same => TextTemplate.Format(template, same.Key, Join(same)))]);

    private static string DescribeDown(NodeId[] nodes) => DescribeNodes(nodes, StartText.IsDown, StartText.AreDown);

    private static string DescribeNodes(NodeId[] nodes, string singular, string plural) =>
        nodes.Length == 0 ? "" : TextTemplate.Format(nodes.Length == 1 ? singular : plural, Join(nodes));

    private static string Quote(string[] values) => values.Length == 0 ? RingText.SlotEmpty
        : Join(values.Select(value => $"“{StoredValueLabel.Truncate(value, MaxValueLength)}”"));

    private static string Spell(int number) =>
        StartText.Numbers.Split(' ').ElementAtOrDefault(number) ?? TextTemplate.Format("{0}", number);

    private static string Join<T>(IEnumerable<T> items) => items.ToArray() is [.. { Length: > 0 } rest, var last]
        ? TextTemplate.Format(StartText.And, TextTemplate.FormatList(rest), last)
        : string.Concat(items);

    private static string JoinSentences(params string[] sentences) =>
        string.Join(' ', sentences.Where(sentence => sentence.Length > 0));
}

using DynamoKv.Web.UI.Views.Labels;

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
        TourStep.Replace => JoinSentences(DescribeDown([.. state.Crashed]), DescribeReplacement(cluster.Entry)),
        TourStep.Restart => DescribeRestart(),
        TourStep.Split => JoinSentences(Partition, StartText.AskWriteBoth),
        TourStep.WriteNear => DescribeWriteOnSide(StartText.OnNearSide, cluster.NearReplica),
        TourStep.WriteFar => DescribeWriteOnSide(StartText.OnFarSide, cluster.FarReplica),
        TourStep.Heal => DescribeHeal(),
        _ => DescribeSiblings(),
    };

    public string ButtonLabel => state.Next switch
    {
        TourStep.Write => TextTemplate.Format(StartText.DoWrite, TourValues.First),
        TourStep.Crash => TextTemplate.Format(StartText.DoCrash, cluster.Victim),
        TourStep.Read or TourStep.ReadSiblings => StartText.DoRead,
        TourStep.Replace => TextTemplate.Format(StartText.DoReplace, TourValues.GetReplacement(cluster)),
        TourStep.Restart => TextTemplate.Format(StartText.DoRestart, Join(state.Crashed)),
        TourStep.Split => StartText.DoSplit,
        TourStep.WriteNear => TextTemplate.Format(StartText.DoWriteTo, TourValues.Near, cluster.NearReplica),
        TourStep.WriteFar => TextTemplate.Format(StartText.DoWriteTo, TourValues.Far, cluster.FarReplica),
        TourStep.Heal => StartText.DoHeal,
        _ => StartText.DoLearn,
    };

    /// <summary>The failures that the open step does not mention. Empty if there are none.</summary>
    public string OtherFailures
    {
        get
        {
            var mentioned = state.IsDuringCrash ? state.Crashed : [];
            var isSplitMentioned = state.Step is TourStep.Split or TourStep.WriteNear or TourStep.WriteFar;
            return JoinSentences(
                DescribeDown([.. cluster.GetNodes(NodeCondition.Down).Except(mentioned)]),
                DescribeNodes(cluster.GetNodes(NodeCondition.Paused), StartText.IsPaused, StartText.ArePaused),
                isSplitMentioned ? "" : Partition);
        }
    }

    /// <summary>Names the nodes that are separated. Empty if all nodes can reach each other.</summary>
    private string Partition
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

    private string DescribeWrite()
    {
        if (state.IsStepComplete)
        {
            var confirmation = state.Response is not { Replicas: var replicas } ? ""
                : TextTemplate.Format(StartText.Written, Spell(replicas.Required), Join(replicas.Succeeded.Order()));
            return JoinSentences(DescribeStored(StartText.StoredOn, cluster.Holders), confirmation);
        }

        return state.Response is not null ? StartText.WriteFailed : JoinSentences(
            cluster.Holders.Length == 0 ? StartText.IntroEmpty : StartText.IntroUsed,
            TextTemplate.Format(StartText.Intro, Join(cluster.PreferenceList)));
    }

    private string DescribeCrash() => JoinSentences(
        DescribeDown([.. state.Crashed]),
        DescribeStored(StartText.StillOn, [.. cluster.Holders.Except(state.Crashed)]), StartText.AskRead);

    private string DescribeRead() => JoinSentences(DescribeDown([.. state.Crashed]), DescribeReadResponse());

    private string DescribeReadResponse()
    {
        var (needed, total) = (Spell(cluster.Quorum.R), Spell(cluster.Replicas.Length));
        return state.Response switch
        {
            null => "",
            ClientResponse.Read read => TextTemplate.Format(
                StartText.ReadSucceeded, needed, total, Join(read.Replicas.Succeeded.Order()),
                Quote(TourCluster.FormatValues(read.Versions))),
            _ => TextTemplate.Format(StartText.ReadFailed, needed, total),
        };
    }

    private string DescribeReplacement(NodeId? entry)
    {
        var outcome = state.Write switch
        {
            null => DescribeStored(StartText.StoredOn, cluster.Holders),
            var (value, _) when state.Response is not ClientResponse.Written =>
                TextTemplate.Format(StartText.NotConfirmed, value),
            var (value, replaced) => TextTemplate.Format(StartText.Replaced, Quote(replaced), value),
        };
        return entry is { } node ? JoinSentences(outcome, DescribeMissedWrite(node)) : outcome;
    }

    /// <summary>Names the replicas that a node cannot reach, and explains each "copy for" label on its side.</summary>
    private string DescribeMissedWrite(NodeId entry)
    {
        var missed = cluster.Replicas.Except(cluster.GetSide(entry)).ToArray();
        var copies = cluster.GetCopiesNear(entry);
        return missed.Length == 0 ? "" : copies switch
        {
            [] => TextTemplate.Format(StartText.Missed, Join(missed)),
            [var (keeper, target)] => TextTemplate.Format(StartText.MissedButKept, Join(missed), keeper, target),
            _ => TextTemplate.Format(
                StartText.MissedButKeptBySeveral, Join(missed), Join(copies.Select(copy => copy.Keeper))),
        };
    }

    private string DescribeRestart()
    {
        var back = DescribeNodes([.. state.Crashed], StartText.IsBack, StartText.AreBack);
        if (cluster.Outdated is [_, ..] outdated)
        {
            return JoinSentences(back, TextTemplate.Format(StartText.Outdated, Join(outdated)));
        }

        var handoff = state.Keepers.IsEmpty ? ""
            : TextTemplate.Format(StartText.HandedOver, Join(state.Keepers), Join(state.Crashed));
        return JoinSentences(back, handoff, DescribeStored(StartText.StoredOn, cluster.Holders), StartText.AskSplit);
    }

    private string DescribeWriteOnSide(string template, NodeId replica)
    {
        var isShortOfNodes = state.Response is ClientResponse.Written { Replicas.Required: var required }
            && required < cluster.Quorum.W;
        return JoinSentences(
            TextTemplate.Format(template, replica, TourValues.Near), DescribeReplacement(replica),
            isShortOfNodes ? StartText.SmallSide : "");
    }

    private string DescribeHeal() => cluster.CreateHandoffs().IsEmpty
        ? JoinSentences(StartText.Healed, DescribeStored(StartText.StoredOn, cluster.Holders), StartText.AskSiblings)
        : JoinSentences(StartText.Healed, StartText.HandingOver);

    // The ring has an arrow from every replica that answers, so naming only the quorum would contradict the picture.
    private string DescribeSiblings()
    {
        if (state.Response is not ClientResponse.Read read)
        {
            return JoinSentences(DescribeReadResponse(), StartText.TryAgain);
        }

        var values = TourCluster.FormatValues(read.Versions);
        return JoinSentences(
            TextTemplate.Format(StartText.ReadReturned, Quote(values)),
            values.Length > 1 ? StartText.Siblings : StartText.NoSiblings);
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

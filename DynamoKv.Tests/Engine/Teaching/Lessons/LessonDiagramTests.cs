// Checks that lesson text matches the diagrams and that the "Show me" button stops at the relevant event.
using System.Text.RegularExpressions;
using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Lessons.Steps;
using DynamoKv.Engine.Projections;
using DynamoKv.Engine.Projections.Merkle;
using DynamoKv.Tests.Scenarios;

namespace DynamoKv.Tests.Lessons;

public sealed partial class LessonDiagramTests
{
    public static TheoryData<string> LessonNames => LessonFiles.Names.SlowExcept("n-r-w");

    [Fact]
    public void Each_step_initially_shows_a_key_that_its_text_mentions()
    {
        var problems = new List<string>();
        foreach (var lesson in LessonFiles.Names.Select(LessonFiles.Load))
        {
            Key? shown = null;
            foreach (var step in lesson.Steps)
            {
                shown = step.Shows.Asks ?? step.Shows.Key ?? shown;
                var named = KeyNameRegex().Matches(step.Text).Select(match => match.Groups[1].Value).ToArray();
                if (step is not (LessonStep.Demonstration or LessonStep.Quiz) && shown is { } key && named.Length > 0 && !named.Contains(key.Text))
                {
                    problems.Add($"{lesson.Id}, {step.Id}: names {named[0]}, shows {key}");
                }

                shown = step is LessonStep.Quiz ? null : step.KeyOnceDone ?? shown; // A quiz step selects its own key.
            }
        }

        ProblemAssert.None(problems);
    }

    [Theory]
    [InlineData("the-ring", "joins", "lists Z as a member")]
    [InlineData("always-writeable", "all-back", "E delivers the hinted write of cart:nina to B and deletes the hint")]
    [InlineData("gossip", "wronged", "marks B as down")]
    [InlineData("gossip", "newcomer", "learns that X is joining")]
    [InlineData("merkle-trees", "price", "D and C differ on 1 key")]
    [InlineData("merkle-trees", "all-gone", "A and C differ on 46 keys")]
    [InlineData("versions-that-disagree", "receipt", "gets 2 concurrent")]
    public void Show_me_button_stops_at_the_event_that_answers_the_question(string name, string id, string expectedCaption)
    {
        var lesson = LessonFiles.Load(name);
        var step = lesson.Steps.First(one => one.Id == id);
        using var player = LessonPlayer.At(lesson, lesson.Steps.IndexOf(step));
        var shown = player.Show(step);

        Assert.Contains(expectedCaption, GetCaptions(player).Last(caption => caption.EventNumber <= shown).Text, StringComparison.Ordinal);
    }

    [Theory]
    [MemberData(nameof(LessonNames))]
    public void Show_me_button_stops_at_a_state_that_passes_the_step_check(string name)
    {
        var (lesson, problems) = (LessonFiles.Load(name), new List<string>());
        foreach (var step in lesson.Steps.Where(step => !step.Path.IsEmpty))
        {
            using var player = LessonPlayer.At(lesson, lesson.Steps.IndexOf(step));
            var (since, check) = (player.Head, step is LessonStep.Prediction prediction ? prediction.Holds : ((LessonStep.Do)step).Check);
            var shown = player.Show(step);
            if (!check.RunsAgain && !check.Look(player.Look(since).RewindTo(SnapshotAt(player, shown))).Holds)
            {
                problems.Add($"{name}, {step.Id}: at {shown} of {player.Head} the check fails: {check.Words}");
            }
        }

        ProblemAssert.None(problems);
    }

    [Fact]
    public void Show_me_button_stops_once_the_moved_key_is_on_its_three_replicas()
    {
        var (lesson, cart) = (LessonFiles.Load("the-ring"), Key.Of("cart:sam"));
        var step = lesson.Steps.First(one => one.Id == "joins");
        using var player = LessonPlayer.At(lesson, lesson.Steps.IndexOf(step));

        var shown = SnapshotAt(player, player.Show(step));

        NodeId[] replicas = [.. player.Run.PlacementAt(shown.EventNumber).Current.PreferenceListOf(cart, 3)];
        Assert.Equal(["Z", "A", "D"], replicas.Select(node => node.Value));
        var holders = shown.Nodes.Values.Where(node => node.Rows.ContainsKey(cart)).Select(node => node.Id);
        Assert.Equal(replicas.Order(), holders.Order());
    }

    [Fact]
    public void Byte_counts_in_the_Merkle_lesson_match_the_diagram()
    {
        var lesson = LessonFiles.Load("merkle-trees");
        var price = (LessonStep.Prediction)lesson.Steps.First(step => step.Id == "price");
        using var player = LessonPlayer.At(lesson, lesson.Steps.IndexOf(price));
        var moment = player.Look(0);
        var pair = ReplicaComparison.Of(moment.Snapshot, moment.Placement, price.Shows.Node!.Value, price.Shows.With!.Value, 3, moment.Options.AntiEntropy!.Leaves);
        var range = pair.IndexOf(RingPosition.OfKey(price.Shows.Key!.Value));
        var bytes = pair.DescentOf(range, 2_048).Steps[^1].Bytes;

        var carts = Math.Max(pair.Ranges[range].LeftKeys, pair.Ranges[range].RightKeys);
        Assert.Contains($"{bytes} bytes", price.Options[price.Right].Says, StringComparison.Ordinal);
        Assert.Contains($"{carts} carts", price.Text, StringComparison.Ordinal);
        Assert.Equal(1, pair.Ranges[range].DifferingKeys);
        Assert.Contains($"over {pair.Ranges[range].CopyBytes / 1_000},000 bytes", price.Text, StringComparison.Ordinal);
        Assert.DoesNotContain("merkle", price.Views); // The Merkle view would reveal the answer.
        Assert.Equal(["merkle"], price.ViewsThen);
    }

    [Theory]
    [InlineData("preview")]
    [InlineData("even-out")]
    [InlineData("rebuild")]
    public void Full_copy_size_in_the_diagram_matches_the_size_reported_by_the_nodes(string id)
    {
        var lesson = LessonFiles.Load("merkle-trees");
        using var player = LessonPlayer.At(lesson, lesson.Steps.IndexOf(lesson.Steps.First(step => step.Id == id)) + 1);
        var moment = player.Look(0);
        var exchangeEntry = moment.Log.Last(entry => entry.What is TraceEvent.ExchangeEnded);
        var ended = (TraceEvent.ExchangeEnded)exchangeEntry.What;

        var drawn = ReplicaComparison.Of(
            moment.Snapshot, moment.Placement, exchangeEntry.Node!.Value, ended.Peer, 3, moment.Options.AntiEntropy!.Leaves);

        Assert.Equal((ended.FullCopyKeys, ended.FullCopyBytes), (drawn.FullCopyKeys, drawn.FullCopyBytes));
    }

    [Fact]
    public void Merkle_lesson_is_right_that_a_plain_copy_refills_an_empty_node_with_fewer_bytes()
    {
        var lesson = LessonFiles.Load("merkle-trees");
        var rebuild = lesson.Steps.First(step => step.Id == "rebuild");
        using var player = LessonPlayer.At(lesson, lesson.Steps.IndexOf(rebuild) + 1);
        var ended = player.Run.Log.Select(entry => entry.What).OfType<TraceEvent.ExchangeEnded>().Last();

        Assert.Contains($"{ended.FullCopyKeys} carts", rebuild.Text, StringComparison.Ordinal);
        Assert.True(ended.Counts.Bytes > ended.FullCopyBytes);
    }

    [Fact]
    public void Key_counts_in_the_load_balancing_lesson_match_the_cluster()
    {
        var lesson = LessonFiles.Load("even-load");
        var uneven = (LessonStep.Prediction)lesson.Steps.First(step => step.Id == "uneven");
        var nodes = GetSnapshotAfterStep(lesson, "uneven").Nodes.Values.OrderBy(node => node.KeyCount).ToArray();
        var (emptiest, fullest) = (nodes[0], nodes[^1]);
        var keys = nodes.SelectMany(node => node.Rows.Keys).Distinct().Count();

        Assert.Contains($"about {Math.Round(keys / 10.0) * 10} keys", uneven.Text, StringComparison.Ordinal);
        Assert.Equal(2, Math.Round((double)fullest.KeyCount / emptiest.KeyCount));
        MessageAssert.ContainsInOrder(
            uneven.Options[uneven.Right].Says,
            $"{fullest.Id} holds {fullest.KeyCount} keys", $"{emptiest.Id} holds only {emptiest.KeyCount}");
    }

    [Fact]
    public void Key_counts_with_virtual_nodes_match_the_cluster()
    {
        var lesson = LessonFiles.Load("even-load");
        var loads = GetSnapshotAfterStep(lesson, "virtual-nodes").Nodes.Values.Select(node => node.KeyCount)
            .Where(count => count > 0).ToArray();

        Assert.Contains(
            $"{loads.Min()} to {loads.Max()}", lesson.Steps.Single(step => step.Id == "figure").Text, StringComparison.Ordinal);
    }

    [Fact]
    public void New_node_receives_the_number_of_keys_stated_in_the_ring_lesson()
    {
        var lesson = LessonFiles.Load("the-ring");
        var joins = (LessonStep.Prediction)lesson.Steps.First(step => step.Id == "joins");
        var nodes = GetSnapshotAfterStep(lesson, "joins").Nodes;
        var carts = nodes.Values.SelectMany(node => node.Rows.Keys).Distinct().Count();

        Assert.Contains($"{carts * 3} replicas", joins.Question, StringComparison.Ordinal);
        Assert.Equal(4, nodes[new NodeId("Z")].Rows.Count);
        Assert.Contains("four replicas", joins.Options[joins.Right].Says, StringComparison.OrdinalIgnoreCase);
    }

    [Fact]
    public void Caption_shows_the_context_that_the_student_was_asked_to_predict()
    {
        var lesson = LessonFiles.Load("versions-that-disagree");
        var prediction = (LessonStep.Prediction)lesson.Steps.First(step => step.Id == "receipt");
        using var player = LessonPlayer.At(lesson, lesson.Steps.IndexOf(prediction) + 1);

        var exchangeEntry = player.Run.Log.Reverse().SelectMany(entry => lesson.Captions.Select(caption => caption.Of(entry))).First(exchangeEntry => exchangeEntry is not null);

        Assert.Contains(prediction.Options[prediction.Right].Text.Trim('`'), exchangeEntry, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("two-calls")]
    [InlineData("versions-that-disagree")]
    [InlineData("siblings-and-a-final")]
    public void No_sibling_clock_dominates_another_in_the_versioning_lessons(string name)
    {
        var lesson = LessonFiles.Load(name);
        // The step "same-coordinator" exists to show such siblings.
        using var player = LessonPlayer.At(lesson, lesson.Steps.TakeWhile(step => step.Id != "same-coordinator").Count());
        var sets = player.Run.Log.Select(entry => entry.What).OfType<TraceEvent.VersionsStored>().Select(stored => stored.Versions.Siblings);

        Assert.DoesNotContain(sets, siblings => siblings.Any(one => siblings.Any(other => !ReferenceEquals(one, other) && one.Clock.Covers(other.Clock))));
    }

    private static ClusterSnapshot SnapshotAt(LessonPlayer player, long number) =>
        ClusterSnapshot.Before(player.Run.Nodes).Apply([.. player.Run.Log.Take((int)number)]);

    /// <summary>Returns the cluster snapshot after the given step is completed correctly.</summary>
    private static ClusterSnapshot GetSnapshotAfterStep(Lesson lesson, string id)
    {
        using var player = LessonPlayer.At(lesson, lesson.Steps.IndexOf(lesson.Steps.First(step => step.Id == id)) + 1);
        return player.Look(0).Snapshot;
    }

    [GeneratedRegex("`([a-z]+:[a-z0-9]+|guests)`")]
    private static partial Regex KeyNameRegex();

    private static IEnumerable<Caption> GetCaptions(LessonPlayer player)
    {
        var snapshot = ClusterSnapshot.Before(player.Run.Nodes);
        foreach (var entry in player.Run.Log)
        {
            if (Narration.Of(entry, snapshot) is { } caption)
            {
                yield return caption;
            }

            snapshot = snapshot.Apply(entry);
        }
    }
}

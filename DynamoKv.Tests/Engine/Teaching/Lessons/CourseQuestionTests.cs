using DynamoKv.Engine.Lessons;
using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Tests.Lessons;

/// <summary>Checks the claims and links of the steps that answer common course questions.</summary>
public sealed class CourseQuestionTests
{
    [Theory]
    [InlineData(20, 1, 21)]
    [InlineData(20, 150, 100)]
    public void The_share_of_node_pairs_with_a_common_range_grows_with_the_tokens(int nodes, int tokens, int percent)
    {
        var pairs = FindPairs(BuildRing(nodes, tokens));

        Assert.Equal(percent, Math.Round(100.0 * pairs.Count / (nodes * (nodes - 1) / 2)));
    }

    [Fact]
    public void More_tokens_make_the_outages_of_the_linked_experiment_more_likely_but_smaller()
    {
        var (few, many) = (GetUnavailableShares(tokens: 1), GetUnavailableShares(tokens: 150));

        Assert.Contains(0, few);
        Assert.DoesNotContain(0, many);
        Assert.True(few.Where(share => share > 0).Average() > 1.5 * many.Average());
        Assert.InRange(many.Average() / few.Average(), 1 / 1.5, 1.5);
    }

    [Fact]
    public void Every_pair_of_members_shares_a_range_in_the_lesson_on_virtual_nodes()
    {
        var lesson = LessonFiles.Load("even-load");
        using var player = LessonPlayer.At(lesson, lesson.Steps.TakeWhile(step => step.Id != "token-cost").Count());
        var ring = player.Run.Ring;

        Assert.Equal(ring.Members.Length * (ring.Members.Length - 1) / 2, FindPairs(ring).Count);
    }

    [Fact]
    public void Every_linked_experiment_exists()
    {
        var linked = LessonFiles.Names.SelectMany(name => LessonFiles.Load(name).Steps)
            .Select(step => step.Experiment).Where(name => name.Length > 0).ToList();

        Assert.NotEmpty(linked);
        Assert.All(linked, name => Assert.Single(
            Directory.GetFiles(Repository.GetPath("scenarios"), $"{name}.yaml", SearchOption.AllDirectories)));
    }

    /// <summary>Returns the share of the ring that both crashed nodes replicate, for each seed.</summary>
    private static double[] GetUnavailableShares(int tokens)
    {
        var path = Repository.GetPath("scenarios/experiments/two-failures-by-tokens.yaml");
        var file = ScenarioReader.Require(File.ReadAllText(path));
        var members = file.Cluster.Nodes.Select(node => new RingMember(node, tokens)).ToArray();
        HashSet<NodeId> crashed = [new("A"), new("B")];
        return
        [
            .. from index in Enumerable.Range(0, file.Repeat)
               let ring = HashRing.Build(members, file.GetRingOptions(file.Seed + (ulong)index))
               select ring.Partitions().Where(range => crashed.IsSubsetOf(ring.PreferenceList(range.End, 3)))
                   .Sum(range => (double)range.Length / RingPosition.Count),
        ];
    }

    private static HashRing BuildRing(int nodes, int tokens) => HashRing.Build(
        Enumerable.Range(0, nodes).Select(index => new RingMember(new NodeId($"{(char)('A' + index)}"), tokens)),
        new RingOptions());

    private static HashSet<(NodeId, NodeId)> FindPairs(HashRing ring) =>
    [
        .. from range in ring.Partitions()
           let replicas = ring.PreferenceList(range.End, 3)
           from first in replicas
           from second in replicas
           where first.CompareTo(second) < 0
           select (first, second),
    ];
}

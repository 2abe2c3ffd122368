using System.Text.RegularExpressions;
using DynamoKv.Engine.Practice;

namespace DynamoKv.Tests.Practice;

/// <summary>Solves a practice question from its text alone, naively and without the engine's algorithms.</summary>
internal static class PaperSolver
{
    /// <summary>Returns every right answer.</summary>
    public static string[] Solve(PracticeTopic topic, string prompt) => topic switch
    {
        PracticeTopic.CompareClocks => [Compare(ReadClocks(prompt))],
        PracticeTopic.MergeClocks => [Merge(prompt)],
        PracticeTopic.PreferenceList => [ListReplicas(prompt)],
        PracticeTopic.KeysThatMove => [FindMovedKeys(prompt)],
        PracticeTopic.GetsAndPuts => [FollowRequests(prompt)],
        PracticeTopic.CompareMerkleTrees => [CompareTrees(prompt)],
        _ => ChooseQuorums(prompt),
    };

    /// <summary>Returns the first group of each match.</summary>
    public static string[] FindAll(string text, string pattern) =>
        [.. Regex.Matches(text, pattern).Select(match => match.Groups[1].Value)];

    private static int[] Numbers(string text, string pattern) =>
        [.. FindAll(text, pattern).Select(number => int.Parse(number, CultureInfo.InvariantCulture))];

    private static int[][] ReadClocks(string prompt) =>
    [
        .. FindAll(prompt, @"= \[(.*)\]")
            .Select(clock => "ABCD".Select(node => Numbers(clock, $@"{node},(\d+)").SingleOrDefault()).ToArray()),
    ];

    private static string Compare(int[][] clocks) => string.Join(", ", clocks[1..].Select(clock =>
        clock.SequenceEqual(clocks[0]) ? "equal"
        : clock.Zip(clocks[0]).All(pair => pair.First <= pair.Second) ? "before"
        : clock.Zip(clocks[0]).All(pair => pair.First >= pair.Second) ? "after"
        : "concurrent"));

    private static string Merge(string prompt)
    {
        var entries = "ABCD".Select((node, index) => (node, counter:
            ReadClocks(prompt).Max(clock => clock[index]) + FindAll(prompt, $"Node ({node}) coordinates").Length));
        return $"[{string.Join(',', entries.Where(e => e.counter > 0).Select(e => $"({e.node},{e.counter})"))}]";
    }

    // Adding a position twice throws, so a question with two tokens at one position fails the test.
    private static Dictionary<int, string> ReadTokens(string prompt) => FindAll(prompt, @"Node (\w: .*)")
        .SelectMany(line => Numbers(line, @"(\d+)").Select(position => (position, line[..1])))
        .ToDictionary();

    private static string[] Walk(Dictionary<int, string> tokens, int key, string prompt, string? down = null)
    {
        Assert.DoesNotContain(key, tokens.Keys); // Textbooks disagree about a key that is exactly on a token.
        return
        [
            .. Enumerable.Range(key, 100).Select(position => tokens.GetValueOrDefault(position % 100))
                .OfType<string>().Where(node => node != down).Distinct().Take(Numbers(prompt, @"N = (\d)")[0]),
        ];
    }

    private static string ListReplicas(string prompt) => string.Join(", ", Walk(
        ReadTokens(prompt),
        Numbers(prompt, @"hashes to position (\d+)")[0],
        prompt,
        FindAll(prompt, @"Node (\w) is down").SingleOrDefault()));

    private static string FindMovedKeys(string prompt)
    {
        var (before, after) = (ReadTokens(prompt), ReadTokens(prompt));
        foreach (var position in Numbers(FindAll(prompt, @"tokens at (\d+ and \d+)")[0], @"(\d+)"))
        {
            after.Add(position, "E");
        }

        return string.Join(", ", Numbers(prompt, @"k\d=(\d+)").Index()
            .Where(key => !Walk(before, key.Item, prompt).ToHashSet().SetEquals(Walk(after, key.Item, prompt)))
            .Select(key => $"k{key.Index + 1}"));
    }

    // Uses the plain vector clocks that the question describes, whereas the engine uses dotted version vectors.
    private static string FollowRequests(string prompt)
    {
        var isReplicated = prompt.Contains("reaches all replicas", StringComparison.Ordinal);
        var versions = new List<(string Value, string Node, int[] Clock)>();
        var contexts = new Dictionary<int, int[]> { [0] = new int[4] };
        var answer = "";
        foreach (var (index, line) in FindAll(prompt, @"(?m)^\d+\. \w+ (.*)").Index())
        {
            var nodes = FindAll(line, @"\b([A-D])\b");
            if (FindAll(line, @"puts (\w+)") is [var value])
            {
                int[] clock = [.. contexts[Numbers(line, @"step (\d+)").SingleOrDefault()]];
                clock[nodes[0][0] - 'A']++;
                versions.Add((value, nodes[0], clock));
                continue;
            }

            var found = versions.FindAll(version => isReplicated || nodes.Contains(version.Node));
            var kept = found.FindAll(one => !found.Exists(other => Compare([other.Clock, one.Clock]) == "before"));
            int[] context = [.. Enumerable.Range(0, 4).Select(node => kept.Max(version => version.Clock[node]))];
            var entries = "ABCD".Zip(context).Where(e => e.Second > 0).Select(e => $"({e.First},{e.Second})");
            contexts[index + 1] = context;
            var values = kept.Select(version => version.Value).Order(StringComparer.Ordinal);
            answer = $"{string.Join(", ", values)}; [{string.Join(',', entries)}]";
        }

        return answer;
    }

    private static string CompareTrees(string prompt)
    {
        var leafCount = Numbers(prompt, @"The (\d+) leaves")[0];
        var (a, b) = (ReadHashes("A"), ReadHashes("B"));
        var changedKeys = Numbers(prompt, @"k(\d+): version (\d) on A, (?!version \2)");
        var leaves = new List<int>();
        var sent = Send(1, 1, leafCount);
        return $"{sent} hashes, {(leaves.Count == 1 ? "leaf" : "leaves")} {string.Join(", ", leaves)}";

        string[] ReadHashes(string replica) =>
            [.. FindAll(prompt, $@"Level \d of {replica}: (.*)").SelectMany(level => level.Split(' '))];

        int Send(int node, int first, int width)
        {
            var differs = a.Length > 0
                ? a[node - 1] != b[node - 1]
                : changedKeys.Any(key => key > 4 * (first - 1) && key <= 4 * (first - 1 + width));
            if (differs && width == 1)
            {
                leaves.Add(first);
            }

            var half = width / 2;
            return differs && width > 1
                ? 1 + Send(2 * node, first, half) + Send((2 * node) + 1, first + half, half)
                : 1;
        }
    }

    private static string[] ChooseQuorums(string prompt)
    {
        var n = Numbers(prompt, @"N = (\d)")[0];
        var maxR = n - Numbers(prompt, @"read must succeed while (\d)")[0];
        var maxW = n - Numbers(prompt, @"write must succeed while (\d)")[0];
        var lostDisks = Numbers(prompt, @"loss of (\d)").SingleOrDefault();
        var pairs = (from r in Enumerable.Range(1, maxR)
                     from w in Enumerable.Range(1, maxW)
                     where r + w > n && w > lostDisks
                     select (r, w)).ToArray();
        var fewest = FindAll(prompt, @"A (\w+) must wait for as few").SingleOrDefault();
        return
        [
            .. pairs.Where(pair => fewest != "read" || pair.r == pairs.Min(other => other.r))
                .Where(pair => fewest != "write" || pair.w == pairs.Min(other => other.w))
                .Select(pair => $"R={pair.r}, W={pair.w}"),
        ];
    }
}

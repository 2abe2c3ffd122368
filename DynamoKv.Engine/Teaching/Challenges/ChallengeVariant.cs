using DynamoKv.Engine.Scenarios;

namespace DynamoKv.Engine.Challenges;

/// <summary>Derives a student's version of a challenge, so that a copied answer does not fit.</summary>
/// <remarks>
/// A variant never depends on the par solution, so a handout without the solution has the same variants as the
/// teacher's file. Changing how variants are derived invalidates the submissions that students have already made.
/// </remarks>
internal static class ChallengeVariant
{
    // Keys get a three-digit suffix.
    private const int FirstSuffix = 100;
    private const int SuffixCount = 900;

    /// <summary>Returns a variant of a challenge that was read from a file. Variant 0 is the original.</summary>
    public static Challenge Create(Challenge challenge, ulong variant)
    {
        if (variant == challenge.Variant || challenge.Source is not { } source)
        {
            return challenge;
        }

        var index = (int)(variant % (ulong)(challenge.Alternatives.Length + 1));
        var file = index == 0 ? source : ChallengeReader.ApplyChanges(source, challenge.Alternatives[index - 1]).File!;
        var result = ChallengeReader.Parse(file, ChallengeNames.Keep(file)).Challenge!;
        if (variant != 0 && result.BreakIt is { Varies: not VariantScope.None } rules
            && ChooseNames(result.Scenario.Cluster, rules, variant) is { } names)
        {
            result = ChallengeReader.Parse(file, names).Challenge ?? result;
        }

        // An assignment may permit more than the challenge's own file does.
        var permits = challenge.BreakIt?.Permits ?? [];
        return result with
        {
            Variant = variant,
            Source = source,
            Alternatives = challenge.Alternatives,
            BreakIt = result.BreakIt is { } own ? own with { Permits = [.. own.Permits.Union(permits)] } : null,
        };
    }

    /// <summary>
    /// Gives the first key a suffix, which moves it on the ring, and swaps the nodes' roles so that its new preference
    /// list corresponds to the old one. The other keys need suffixes that fit the same swap. Returns null if none do.
    /// </summary>
    private static ChallengeNames? ChooseNames(ClusterPart cluster, BreakIt rules, ulong variant)
    {
        var ring = HashRing.Build(cluster.Members, cluster.Ring);
        var offset = new DeterministicRandom(variant).Stream("challenge").NextInt32(SuffixCount);
        var mayMove = rules.Varies == VariantScope.Nodes && cluster.Weights.IsEmpty && cluster.Racks.IsEmpty;
        var others = rules.Keys.Skip(1)
            .Select(key => (Key: key, ByOrder: AddSuffixes(key).ToLookup(other => string.Join(' ', OrderOf(other)))))
            .ToList();
        var original = OrderOf(rules.Keys[0]);
        foreach (var first in AddSuffixes(rules.Keys[0]).Where(key => mayMove || OrderOf(key).SequenceEqual(original)))
        {
            var nodes = original.Zip(OrderOf(first)).ToDictionary();
            var keys = others
                .SelectMany(other => other.ByOrder[string.Join(' ', OrderOf(other.Key).Select(node => nodes[node]))]
                    .Take(1).Select(renamed => (other.Key.Text, renamed.Text)))
                .Append((rules.Keys[0].Text, first.Text))
                .ToDictionary();
            if (keys.Count == rules.Keys.Length)
            {
                return new(nodes, keys);
            }
        }

        return null;

        string[] OrderOf(Key key) => [.. ring.PreferenceListOf(key, cluster.Nodes.Length).Select(node => node.Value)];

        IEnumerable<Key> AddSuffixes(Key key) => Enumerable.Range(offset, SuffixCount)
            .Select(number => FormattableString.Invariant($"{key}-{FirstSuffix + (number % SuffixCount)}"))
            .Where(text => Encoding.UTF8.GetByteCount(text) <= Key.MaxBytes)
            .Select(Key.Of);
    }
}

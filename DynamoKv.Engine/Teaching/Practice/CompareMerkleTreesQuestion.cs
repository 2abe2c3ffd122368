using DynamoKv.Engine.Projections.Merkle;
using static DynamoKv.Engine.Projections.CaptionFormat;
using static DynamoKv.Engine.Texts.NumberText;

namespace DynamoKv.Engine.Practice;

/// <summary>Asks how many hashes a comparison of two Merkle trees sends, and which leaves it finds to differ.</summary>
/// <remarks>The question shows either the hashes of small trees, or the keys of larger trees.</remarks>
internal sealed class CompareMerkleTreesQuestion : PracticeQuestion
{
    private const int KeysPerLeaf = 4;
    private const int ListedKeyCount = 6;
    private const int ShownDigits = 4;

    private readonly ListedKey[] _keys;
    private readonly bool _showsHashes;
    private readonly MerkleTree _left;
    private readonly MerkleTree _right;
    private readonly MerkleMatch _match;

    private CompareMerkleTreesQuestion(ListedKey[] keys, int depth, bool showsHashes)
    {
        (_keys, _showsHashes) = (keys, showsHashes);
        (_left, _right) = (BuildTree(depth, key => key.OnA), BuildTree(depth, key => key.OnB));
        _match = MerkleMatch.Of(_left, _right, mostCells: 2 * _left.LeafCount);
    }

    public override string Setup =>
        $"Replicas A and B each keep a binary Merkle tree over a range of {KeyCount} keys. The {LeafCount} leaves are "
        + $"numbered 1 to {LeafCount} from the left. A sends its root hash to B. Whenever the hash of an inner node "
        + "differs from B's, A sends the hashes of both of its children. A sends nothing below a hash that matches, "
        + "and B replies without hashes. " + (_showsHashes
            ? $"These are the hashes from left to right. Level 0 is the root, and level {_left.Depth} has the leaves."
            : "Leaf 1 hashes the keys k1 to k4 with their versions, leaf 2 hashes k5 to k8, and so on. All keys that "
                + "are not listed here are the same on both replicas.");

    public override IReadOnlyList<string> Facts => _showsHashes
        ? [.. Enumerable.Range(0, _left.Depth + 1).SelectMany(level =>
            new[] { FormatLevel("A", _left, level), FormatLevel("B", _right, level) })]
        : [.. _keys.Select(key => $"k{key.Number}: version {key.OnA} on A, "
            + $"{(key.OnB == 0 ? "missing" : $"version {key.OnB}")} on B")];

    public override string Instruction => "How many hashes does A send, including the root hash? Which leaves differ?";

    public override string AnswerFormat =>
        $"Type the number of hashes first and then the leaves (1 to {LeafCount}), such as 40 hashes, leaves 1, 2.";

    public override string Answer =>
        $"{Hashes} hashes, {(Leaves.Length == 1 ? "leaf" : "leaves")} {string.Join(", ", Leaves)}";

    public override IReadOnlyList<string> Steps
    {
        get
        {
            var levels = _match.Cells.GroupBy(cell => cell.Level).ToArray();
            List<string> steps = _showsHashes ? [] :
            [
                "Find the leaf of each key that differs: "
                    + JoinWithAnd(_keys.Where(key => key.Differs).Select(key => $"k{key.Number} is in leaf {key.Leaf}"))
                    + ". Such a leaf has different hashes on A and B, and so does every node above it.",
            ];
            steps.Add("A sends the root hash, which differs.");
            steps.AddRange(levels.Skip(1).Select(level => ExplainLevel([.. level])));
            steps.Add($"A sends {string.Join(" + ", levels.Select(level => level.Count()))} = {Hashes} hashes.");
            return steps;
        }
    }

    public override PracticePicture Picture => new PracticePicture.MerkleTrees(
        "Both trees are drawn as one. Each = or ≠ is one hash that A sends. The gray dots are skipped.",
        $"Two Merkle trees with {LeafCount} leaves. The comparison takes {Hashes} hashes, and finds a difference in "
            + $"{JoinWithAnd(_match.DifferingLeaves.Select(NameLeaves))}.",
        _match);

    private int LeafCount => _left.LeafCount;

    private int KeyCount => LeafCount * KeysPerLeaf;

    private long Hashes => _match.Steps[^1].Hashes;

    private int[] Leaves => field ??= [.. _match.DifferingLeaves.Select(cell => cell.Position + 1)];

    public static CompareMerkleTreesQuestion? Draw(DeterministicRandom random, bool showsHashes)
    {
        var depth = showsHashes ? 3 : 4;
        var differing = random.Between(2, 4);
        var numbers = random.Shuffled(Enumerable.Range(1, KeysPerLeaf << depth))[..ListedKeyCount];
        var keys = numbers.Select((number, index) =>
        {
            var onA = random.Between(1, 3);
            return new ListedKey(number, onA, index < differing ? (onA + random.Between(1, 3)) % 4 : onA);
        });
        var question = new CompareMerkleTreesQuestion([.. keys.OrderBy(key => key.Number)], depth, showsHashes);

        // Different hashes must still look different after they are shortened.
        return question._match.Cells.All(cell => cell.IsEqual || Shorten(cell.LeftHash) != Shorten(cell.RightHash))
            ? question
            : null;
    }

    protected override PracticeVerdict? Judge(string[] words)
    {
        if (TypedMerkleAnswer.Read(words) is not { } typed
            || typed.Leaves.Any(leaf => leaf < 1 || leaf > LeafCount))
        {
            return null;
        }

        var aboutLeaves = string.Join(' ', DiagnoseLeaves(typed.Leaves));
        return (typed.Hashes == Hashes, aboutLeaves) switch
        {
            (true, "") => Right("The replicas now compare only the keys in the leaves that differ."),
            (true, _) => Wrong($"The number of hashes is right. {aboutLeaves}"),
            (false, "") => Wrong($"The leaves are right. {DiagnoseCount(typed.Hashes)}"),
            _ => Wrong($"{aboutLeaves} The number of hashes is also wrong, so count again with the right leaves."),
        };
    }

    private static string Shorten(string hash) => hash[..ShownDigits];

    private static string FormatLevel(string replica, MerkleTree tree, int level) => $"Level {level} of {replica}: "
        + string.Join(' ', Enumerable.Range(1 << level, 1 << level)
            .Select(node => Shorten(MerkleHash.ToHex(tree.HashOf(node)))));

    // The keys are spread evenly over the ring. A version serves as a key's digest, so version 0 omits the key.
    private MerkleTree BuildTree(int depth, Func<ListedKey, int> versionOf)
    {
        var (tree, keyCount) = (new MerkleTree(default, depth), KeysPerLeaf << depth);
        for (var number = 1; number <= keyCount; number++)
        {
            var position = new RingPosition((uint)(((2L * number) - 1) * RingPosition.Count / (2 * keyCount)));
            var version = Array.Find(_keys, key => key.Number == number) is { } listed ? versionOf(listed) : 1;
            tree.Set(position, Key.Of($"k{number}"), (ulong)version);
        }

        return tree;
    }

    private string NameLeaves(MerkleCell cell)
    {
        var width = LeafCount >> cell.Level;
        return cell.IsLeaf
            ? $"leaf {cell.Position + 1}"
            : $"leaves {(cell.Position * width) + 1}–{(cell.Position + 1) * width}";
    }

    private string ExplainLevel(MerkleCell[] cells)
    {
        var differing = JoinWithAnd(cells.Where(cell => !cell.IsEqual).Select(NameLeaves));
        var matching = JoinWithAnd(cells.Where(cell => cell.IsEqual).Select(NameLeaves));
        return $"On level {cells[0].Level}, A sends {cells.Length} hashes. B finds a difference for {differing}"
            + (matching == "" ? "." : $", and a match for {matching}.");
    }

    private IEnumerable<string> DiagnoseLeaves(int[] typed)
    {
        foreach (var leaf in typed.Except(Leaves))
        {
            yield return _showsHashes
                ? $"Leaf {leaf} has the same hash on both replicas."
                : $"Leaf {leaf} holds k{((leaf - 1) * KeysPerLeaf) + 1} to k{leaf * KeysPerLeaf}, which are the same "
                    + "on both replicas.";
        }

        if (Leaves.Except(typed).ToArray() is [_, ..] missing)
        {
            var hint = _showsHashes ? "Follow every hash that differs, because both children of a node can differ."
                : _keys.Any(key => key.OnB == 0 && missing.Contains(key.Leaf))
                    ? "A key that one replica lacks also changes the hash of its leaf."
                : $"Divide the number of each key that differs by {KeysPerLeaf}, and round up.";
            yield return $"Your answer is missing {FormatCount(missing.Length, "leaf", "leaves")}. {hint}";
        }
    }

    private string DiagnoseCount(int typed)
    {
        const string SharedPaths = "The paths to the leaves share hashes, and A sends each hash only once.";
        var perPath = 2 * _left.Depth;
        (long Count, string Advice)[] mistakes =
        [
            (Hashes - 1, "Count the root hash too."),
            (2 * Hashes, "Count each comparison once, because only A sends hashes."),
            ((2 * LeafCount) - 1, "That count is the whole tree, but A sends nothing below a hash that matches."),
            (_match.Cells.Count(cell => !cell.IsEqual),
                "Count the hashes that match too, because A must send a hash before B can compare it."),
            (_match.Cells.Count(cell => !cell.IsLeaf), "Count the hashes of the leaves too."),
            (Leaves.Length * (perPath + 1), SharedPaths),
            ((Leaves.Length * perPath) + 1, SharedPaths),
        ];
        return Array.Find(mistakes, mistake => mistake.Count == typed).Advice
            ?? $"Your count is too {(typed < Hashes ? "low" : "high")}. Count the root, and two children for each "
                + "inner node that differs.";
    }

    /// <summary>A key with its version on each replica. Version 0 means that the replica lacks the key.</summary>
    private sealed record ListedKey(int Number, int OnA, int OnB)
    {
        public bool Differs => OnA != OnB;

        public int Leaf => ((Number - 1) / KeysPerLeaf) + 1;
    }
}

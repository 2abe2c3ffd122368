namespace DynamoKv.Web.UI.Course.Lessons.Figures;

/// <summary>Figures that show how a Merkle tree locates differences, and what that costs.</summary>
internal static class MerkleFigures
{
    private const int CartCount = 100;
    private const int CartBytes = 300;

    private static readonly string[] Leaves =
        [.. Enumerable.Range(1, 8).Select(key => TextTemplate.Format(FigureText.ChangeKey, key))];

    public static IdeaFigure Tree { get; } = new(Leaves, 0b100, PaintTree) { HasToggles = true };

    public static IdeaFigure Cost { get; } =
        IdeaFigure.Over([1, 10, 25, 50, 75, CartCount], FigureText.CartsDiffer, CartCount, PaintCost);

    // The keys are spread evenly, and numbered from 1.
    private static MerkleTree Build(int depth, int keys, Func<int, bool> isChanged)
    {
        var tree = new MerkleTree(default, depth);
        for (var key = 1; key <= keys; key++)
        {
            tree.Set(new((uint)((key - 0.5) * RingPosition.Count / keys)), Key.Of($"k{key}"), isChanged(key) ? 2UL : 1UL);
        }

        return tree;
    }

    private static void PaintTree(FigureCanvas canvas, int changedKeys)
    {
        var (before, after) = (Build(3, 8, _ => false), Build(3, 8, key => IdeaFigure.IsOn(changedKeys, key - 1)));
        for (var node = 1; node < 16; node++)
        {
            var (at, ink) = (Place(node), Differs(node) ? "ink-bad is-thick" : "ink-quiet is-thin");
            canvas.Drawing.Rect(Bounds.Around(at, 36, 22), "hollow " + ink);
            canvas.Label(at.X, at.Y, Abbreviate(after, node), Differs(node) ? "ink-bad text-bold" : "ink-quiet");
            if (node > 1)
            {
                canvas.Drawing.Arrow(at.Offset(0, -11), Place(node / 2).Offset(node % 2 == 0 ? -8 : 8, 12), ink);
            }

            if (after.IsLeaf(node))
            {
                var (leaf, key) = (node - after.LeafCount, after.KeysOf(node)[0].Key.Text);
                canvas.Toggle(Bounds.Around(at.Offset(0, 14), 40, 56), Leaves[leaf], changedKeys, leaf)
                    .Value(at.Offset(-DrawingMarks.MeasureValue(key) / 2, 28), key, 40, Differs(node) ? "" : "is-away");
            }

            if (Differs(node) || node == 1)
            {
                var span = after.LeafCount >> int.Log2(node);
                var first = (node * span) - after.LeafCount + 1;
                var name = span == 1 ? FigureText.LeafHash : FigureText.ParentHash;
                canvas.Rows.Add((TextTemplate.Format(name, first, first + span - 1),
                    TextTemplate.Format(FigureText.HashChange, Abbreviate(before, node), Abbreviate(after, node))));
            }
        }

        canvas.Label(114, 16, FigureText.RootHash);
        canvas.Label(228, 16, Differs(1) ? TextTemplate.Format(FigureText.Was, Abbreviate(before, 1)) : "", "ink-bad");
        canvas.Result = TextTemplate.Format(FigureText.TreeResult, Enumerable.Range(1, 15).Count(Differs));

        bool Differs(int node) => before.HashOf(node) != after.HashOf(node);

        static string Abbreviate(MerkleTree tree, int node) => TextTemplate.Format("{0:x4}", tree.HashOf(node) >> 48);

        static Point Place(int node) =>
            new((((node + 0.5) / (1 << int.Log2(node))) - 1) * FigureCanvas.Width, 16 + (int.Log2(node) * 53));
    }

    private static void PaintCost(FigureCanvas canvas, int differing)
    {
        const int Copy = CartCount * CartBytes;
        var (hashes, longest) = (CountHashBytes(differing), (double)CountHashBytes(CartCount) + Copy);
        var total = hashes + (differing * CartBytes);
        canvas.Heading(170, 30, FigureText.BytesSent);
        canvas.Bar(80, FigureText.PlainCopy, Copy / longest, TextTemplate.Format("{0:N0}", Copy), "ink-quiet");
        canvas.Bar(120, FigureText.WithTree, total / longest, TextTemplate.Format("{0:N0}", total), total > Copy ? "ink-bad" : "ink-good");
        canvas.Label(190, 146, TextTemplate.Format(FigureText.CostParts, hashes, total - hashes), "ink-quiet");
        canvas.Result = TextTemplate.Format(total > Copy ? FigureText.TreeLoses : FigureText.TreeWins, Math.Abs(total - Copy));
    }

    // The nodes compare the roots, and then the two children of every node that differs.
    private static int CountHashBytes(int differing)
    {
        var (left, right) = (Build(10, CartCount, _ => false), Build(10, CartCount, key => key <= differing));
        var opened = Enumerable.Range(1, left.LeafCount - 1).Count(node => left.HashOf(node) != right.HashOf(node));
        return sizeof(ulong) * (1 + (2 * opened));
    }
}

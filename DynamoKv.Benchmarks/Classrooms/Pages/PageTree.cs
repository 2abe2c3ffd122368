namespace DynamoKv.Benchmarks.Classrooms.Pages;

/// <summary>The elements of a page, as its render batches describe them. Not thread-safe.</summary>
internal sealed class PageTree
{
    private readonly Dictionary<int, PageNode> _components = [];

    public PageNode Root { get; } = new();

    /// <summary>Applies a render batch. Returns false if the batch changes nothing.</summary>
    public bool Apply(byte[] bytes)
    {
        var (batch, hasChanged) = (new RenderBatchReader(bytes), false);
        foreach (var diff in batch.Diffs)
        {
            var (id, editCount) = batch.ReadDiff(diff);
            if (!_components.TryGetValue(id, out var component))
            {
                // This is a root component, or a component inside a picture.
                Root.Children.Add(_components[id] = component = new PageNode());
            }

            ApplyEdits(batch, diff, editCount, component);
            hasChanged |= editCount > 0;
        }

        foreach (var id in batch.DisposedComponents)
        {
            if (_components.Remove(id, out var component))
            {
                Root.Children.Remove(component);
            }
        }

        return hasChanged;
    }

    private void ApplyEdits(RenderBatchReader batch, int diff, int editCount, PageNode parent)
    {
        var ancestors = new Stack<PageNode>();
        var moves = new List<(PageNode Node, int To)>();
        for (var index = 0; index < editCount; index++)
        {
            var edit = batch.ReadEdit(diff, index);
            if (edit.Kind == EditKind.StepIn)
            {
                ancestors.Push(parent);
                parent = parent.IsOpaque ? parent : parent.Children[edit.Sibling];
            }
            else if (edit.Kind == EditKind.StepOut)
            {
                parent = ancestors.Pop();
            }
            else if (!parent.IsOpaque)
            {
                ApplyEdit(batch, edit, parent.Children, moves);
            }
        }
    }

    private void ApplyEdit(
        RenderBatchReader batch, PageEdit edit, List<PageNode> siblings, List<(PageNode Node, int To)> moves)
    {
        switch (edit.Kind)
        {
            case EditKind.Insert:
                var inserted = new PageNode();
                AddFrame(batch, edit.Argument, inserted);
                siblings.InsertRange(edit.Sibling, inserted.Children);
                break;
            case EditKind.Remove:
                siblings.RemoveAt(edit.Sibling);
                break;
            case EditKind.SetAttribute:
                AddFrame(batch, edit.Argument, siblings[edit.Sibling]);
                break;
            case EditKind.RemoveAttribute:
                siblings[edit.Sibling].RemoveAttribute(batch.ReadString(edit.Name));
                break;
            case EditKind.UpdateText or EditKind.UpdateMarkup:
                siblings[edit.Sibling].OwnText = batch.ReadString(batch.ReadFrame(edit.Argument).First);
                break;
            case EditKind.Move:
                moves.Add((siblings[edit.Sibling], edit.Argument));
                break;
            case EditKind.EndMoves:
                moves.ForEach(move => siblings[move.To] = move.Node);
                moves.Clear();
                break;
            default:
                throw new InvalidDataException($"The render batch contains an edit of the unknown kind {edit.Kind}.");
        }
    }

    private void AddFrame(RenderBatchReader batch, int index, PageNode parent)
    {
        var frame = batch.ReadFrame(index);
        switch (frame.Kind)
        {
            case FrameKind.Element:
                var element = new PageNode(batch.ReadString(frame.Second));
                parent.Children.Add(element);
                AddSubtree(batch, index, element);
                break;
            case FrameKind.Region:
                AddSubtree(batch, index, parent);
                break;
            case FrameKind.Component:
                parent.Children.Add(_components[frame.Second] = new PageNode());
                break;
            case FrameKind.Text or FrameKind.Markup:
                parent.Children.Add(new PageNode { OwnText = batch.ReadString(frame.First) });
                break;
            case FrameKind.Attribute:
                parent.SetAttribute(batch.ReadString(frame.First), batch.ReadString(frame.Second), frame.Handler);
                break;
            default: // References to elements and components add nothing to the page.
                break;
        }
    }

    private void AddSubtree(RenderBatchReader batch, int index, PageNode parent)
    {
        var end = parent.IsOpaque ? index : index + batch.ReadFrame(index).Length;
        for (var child = index + 1; child < end; child += batch.ReadFrame(child).Length)
        {
            AddFrame(batch, child, parent);
        }
    }
}

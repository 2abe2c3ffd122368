// Decodes the binary format in which Blazor Server sends changes to a page.
using System.Buffers.Binary;

namespace DynamoKv.Benchmarks.Classrooms.Pages;

/// <summary>The kinds of frames in a render batch that describe a page.</summary>
internal enum FrameKind
{
    Element = 1,
    Text = 2,
    Attribute = 3,
    Component = 4,
    Region = 5,
    Markup = 8,
}

internal enum EditKind
{
    Insert = 1,
    Remove = 2,
    SetAttribute = 3,
    RemoveAttribute = 4,
    UpdateText = 5,
    StepIn = 6,
    StepOut = 7,
    UpdateMarkup = 8,
    Move = 9,
    EndMoves = 10,
}

/// <param name="Argument">The index of a frame, or the destination of a move.</param>
/// <param name="Name">The string index of a removed attribute's name.</param>
internal readonly record struct PageEdit(EditKind Kind, int Sibling, int Argument, int Name);

/// <param name="First">The length of a subtree, or the string index of a text or an attribute's name.</param>
/// <param name="Second">A component ID, or the string index of an element's name or an attribute's value.</param>
/// <param name="Handler">The ID of an attribute's event handler, or 0.</param>
internal readonly record struct PageFrame(FrameKind Kind, int First, int Second, long Handler)
{
    /// <summary>The number of frames in the subtree, including this one.</summary>
    public int Length => Kind is FrameKind.Element or FrameKind.Component or FrameKind.Region ? First : 1;
}

/// <summary>Reads a Blazor Server render batch, which ends with the offsets of its five tables.</summary>
internal readonly struct RenderBatchReader(byte[] batch)
{
    private const int EditBytes = 16;
    private const int FrameBytes = 20;

    // Longer strings are parts of pictures, which the benchmark never reads.
    private const int MaxStringBytes = 1_024;

    public int[] DisposedComponents => ReadList(FindTable(2));

    /// <summary>The offset of each updated component's list of edits.</summary>
    public int[] Diffs => ReadList(FindTable(0));

    public (int Component, int EditCount) ReadDiff(int diff) => (ReadInt(diff), ReadInt(diff + 4));

    public PageEdit ReadEdit(int diff, int index)
    {
        var at = diff + 8 + (index * EditBytes);
        return new PageEdit((EditKind)ReadInt(at), ReadInt(at + 4), ReadInt(at + 8), ReadInt(at + 12));
    }

    public PageFrame ReadFrame(int index)
    {
        var at = FindTable(1) + 4 + (index * FrameBytes);
        var handler = BinaryPrimitives.ReadInt64LittleEndian(batch.AsSpan(at + 12));
        return new PageFrame((FrameKind)ReadInt(at), ReadInt(at + 4), ReadInt(at + 8), handler);
    }

    /// <summary>Returns a string of the batch, or an empty string if it is null or long.</summary>
    public string ReadString(int index)
    {
        if (index < 0)
        {
            return "";
        }

        var (at, length, shift) = (ReadInt(FindTable(4) + (4 * index)), 0, 0);
        do
        {
            length |= (batch[at] & 0x7F) << shift;
            shift += 7;
        }
        while (batch[at++] >= 0x80);

        return length > MaxStringBytes ? "" : Encoding.UTF8.GetString(batch, at, length);
    }

    private int FindTable(int number) => ReadInt(batch.Length - (4 * (5 - number)));

    private int ReadInt(int at) => BinaryPrimitives.ReadInt32LittleEndian(batch.AsSpan(at));

    private int[] ReadList(int at)
    {
        var items = new int[ReadInt(at)];
        for (var index = 0; index < items.Length; index++)
        {
            items[index] = ReadInt(at + 4 + (4 * index));
        }

        return items;
    }
}

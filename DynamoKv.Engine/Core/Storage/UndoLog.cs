using System.Buffers;

namespace DynamoKv.Engine.Storage;

/// <summary>What stood in memory before a transaction wrote over it.</summary>
internal sealed class UndoLog
{
    private readonly ArrayBufferWriter<byte> _before = new();
    private readonly Stack<Memory<byte>> _places = new();

    /// <summary>Keeps a copy of bytes that are about to change.</summary>
    public void Save(Memory<byte> place)
    {
        _before.Write(place.Span);
        _places.Push(place);
    }

    /// <summary>The changes stay.</summary>
    public void Commit()
    {
        _places.Clear();
        _before.ResetWrittenCount();
    }

    /// <summary>Puts everything back, the latest first.</summary>
    public void TakeBack()
    {
        for (var before = _before.WrittenSpan; _places.TryPop(out var place); before = before[..^place.Length])
        {
            before[^place.Length..].CopyTo(place.Span);
        }

        _before.ResetWrittenCount();
    }
}

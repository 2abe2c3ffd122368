// Tests the append-only byte storage that forked logs share.
using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using DynamoKv.Engine.Simulation.Logging;

namespace DynamoKv.Tests.Simulation.Logging;

public sealed class LogBufferTests
{
    [Fact]
    public void Appended_records_are_readable_at_their_offsets()
    {
        var (bytes, offsets) = (new LogBuffer(), new List<long>());
        for (var number = 0; number < 1_000; number++)
        {
            offsets.Add(Append(bytes, CreateRecord(number)));
        }

        Assert.All(Enumerable.Range(0, 1_000), number => Assert.Equal(CreateRecord(number), bytes.GetSpan(offsets[number])[..CreateRecord(number).Length].ToArray()));
    }

    [Fact]
    public void Appending_to_a_forked_log_does_not_affect_the_original()
    {
        var bytes = new LogBuffer();
        var offset = Append(bytes, CreateRecord(7));

        var shared = bytes.ForkAt(offset);
        var (next, other) = (Append(bytes, CreateRecord(8)), Append(shared, CreateRecord(9)));

        Assert.True(Unsafe.AreSame(ref MemoryMarshal.GetReference(bytes.GetSpan(offset)), ref MemoryMarshal.GetReference(shared.GetSpan(offset))));
        Assert.Equal(CreateRecord(8), bytes.GetSpan(next)[..CreateRecord(8).Length].ToArray());
        Assert.Equal(CreateRecord(9), shared.GetSpan(other)[..CreateRecord(9).Length].ToArray());
    }

    private static long Append(LogBuffer bytes, byte[] record)
    {
        var at = bytes.ReserveRecord();
        record.CopyTo(bytes.CurrentBlock, at);
        bytes.CommitRecord(at + record.Length);
        return bytes.EndOffset - record.Length;
    }

    private static byte[] CreateRecord(int number) => [.. Enumerable.Repeat((byte)number, 1 + (number * 37 % LogBuffer.MaxRecordSize))];
}

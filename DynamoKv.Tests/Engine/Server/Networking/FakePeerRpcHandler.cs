using System.Runtime.CompilerServices;
using DynamoKv.Engine.Networking;

namespace DynamoKv.Tests.Networking;

/// <summary>
/// A fake peer RPC handler. "echo" returns the caller and payload, "large" returns a payload of the requested size,
/// "count" streams forever, and "never" hangs.
/// </summary>
internal sealed class FakePeerRpcHandler : IPeerRequestHandler
{
    private int _openStreamCount;

    public int OpenStreamCount => Volatile.Read(ref _openStreamCount);

    public async Task<ReadOnlyMemory<byte>> AnswerAsync(NodeId asker, string subject, ReadOnlyMemory<byte> question, CancellationToken cancellation)
    {
        if (subject == "never")
        {
            await new TaskCompletionSource().Task.WaitAsync(cancellation);
        }

        return subject switch
        {
            "echo" => Encoding.UTF8.GetBytes($"{asker}: {Encoding.UTF8.GetString(question.Span)}"),
            "large" => new byte[int.Parse(Encoding.UTF8.GetString(question.Span), null)],
            "silence" => ReadOnlyMemory<byte>.Empty,
            _ => throw new NotSupportedException($"No handler is registered for '{subject}'."),
        };
    }

    public async IAsyncEnumerable<ReadOnlyMemory<byte>> StreamAsync(
        NodeId asker, string subject, ReadOnlyMemory<byte> question, [EnumeratorCancellation] CancellationToken cancellation)
    {
        Interlocked.Increment(ref _openStreamCount);
        try
        {
            for (var number = 0; subject == "count" || number < 3; number++)
            {
                cancellation.ThrowIfCancellationRequested();
                await Task.Yield();
                yield return Encoding.UTF8.GetBytes($"{asker} {number}");
            }
        }
        finally
        {
            Interlocked.Decrement(ref _openStreamCount);
        }
    }
}

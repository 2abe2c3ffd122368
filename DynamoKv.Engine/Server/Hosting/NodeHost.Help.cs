// While the node's own thread sleeps, the thread pool takes a brief batch in its place (docs/adr/0036).
using System.Runtime.ExceptionServices;

namespace DynamoKv.Engine.Hosting;

public sealed partial class NodeHost
{
    private NodeLife? _life;

    // A commit may wait for the disk, and sockets have to be read meanwhile.
    private static bool CanPoolHelp()
    {
        ThreadPool.GetMinThreads(out var workers, out _);
        return workers > 1;
    }

    // Behind what is ready to run: the requests among that share the batch.
    private void CallHelper() => ThreadPool.UnsafeQueueUserWorkItem(static host => host.Help(), this, preferLocal: false);

    private void Help()
    {
        if (!_queue.TryBeginHelp())
        {
            return;
        }

        var life = _life!;
        try
        {
            TakeBatch(life);
            if (_isStopping || !MaySleepUntil(life.Timers.NextAt))
            {
                _queue.Wake();
            }
        }
        catch (Exception failure)
        {
            life.Failure = ExceptionDispatchInfo.Capture(failure);
            _queue.Wake();
        }
        finally
        {
            _queue.EndHelp();
        }
    }
}

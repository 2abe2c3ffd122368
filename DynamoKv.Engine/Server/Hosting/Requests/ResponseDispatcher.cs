namespace DynamoKv.Engine.Hosting.Requests;

/// <summary>
/// Delivers the responses of a batch on the thread pool, several per work item. Must be called only from the node's
/// event loop.
/// </summary>
/// <remarks>
/// Code that resumes here must not block, because one thread completes many responses.
/// </remarks>
/// <param name="observer">Returns the current metrics observer, if any.</param>
internal sealed class ResponseDispatcher(TimeProvider time, Func<IHostObserver?> observer)
{
    private const int ResponsesPerWorkItem = 32;

    private BufferedResponse[] _buffer = new BufferedResponse[ResponsesPerWorkItem];
    private int _count;

    public void Add(PendingRequest request, ClientResponse response)
    {
        _buffer[_count++] = new BufferedResponse(request, response);
        if (_count == ResponsesPerWorkItem)
        {
            Flush();
        }
    }

    public void Flush()
    {
        if (_count == 0)
        {
            return;
        }

        ThreadPool.UnsafeQueueUserWorkItem(new DeliveryWorkItem(_buffer, _count, time, observer()), preferLocal: false);
        (_buffer, _count) = (new BufferedResponse[ResponsesPerWorkItem], 0);
    }

    private readonly record struct BufferedResponse(PendingRequest Request, ClientResponse Response);

    private sealed class DeliveryWorkItem(BufferedResponse[] responses, int count, TimeProvider time, IHostObserver? observer) : IThreadPoolWorkItem
    {
        private readonly long _queuedAt = time.GetTimestamp();

        public void Execute()
        {
            observer?.HandedOver(time.GetElapsedTime(_queuedAt));
            for (var index = 0; index < count; index++)
            {
                responses[index].Request.Complete(responses[index].Response);
            }
        }
    }
}

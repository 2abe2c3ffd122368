namespace DynamoKv.Web.Api;

/// <summary>
/// The room that the lines of one part take at their node. It is free when the node is done with them, whether or not
/// their client reads the answers.
/// </summary>
internal sealed class BatchTurn(IDisposable room, int lines)
{
    private int _left = lines;

    /// <summary>One line needs it no more; on any thread.</summary>
    public void Leave()
    {
        if (Interlocked.Decrement(ref _left) == 0)
        {
            room.Dispose();
        }
    }
}

using DynamoKv.Engine.Networking;

namespace DynamoKv.Tests.Hosting;

/// <summary>A fake frame of ping messages that has a given size and records whether it was read.</summary>
internal sealed class FakeMessageFrame(int count, int bytes = 10) : IReceivedMessages
{
    private volatile bool _isRead;

    public int Count => count;

    public int Bytes => bytes;

    public bool IsRead => _isRead;

    public void Read(Action<Message> take)
    {
        for (var number = 0; number < count; number++)
        {
            take(new Message.Ping());
        }

        _isRead = true;
    }
}

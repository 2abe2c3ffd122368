using Grpc.Core;

namespace DynamoKv.Engine.Networking.Wire;

/// <summary>The last frame of a message link that its callee ends. It has the status that an RPC would end with.</summary>
internal static class RejectionFrame
{
    public static WireFrame Create(Status status)
    {
        var writer = new WireWriter();
        writer.WriteInt64(1, (int)status.StatusCode);
        writer.WriteString(2, status.Detail);
        return WireFrame.Create(FrameField.Rejection, writer.Written.Span);
    }

    /// <exception cref="RpcException">The frame is a rejection.</exception>
    public static void ThrowIfRejection(ReadOnlySpan<byte> frame)
    {
        var reader = new WireReader(frame, new WireSkipCounters());
        if (reader.TrySeekField(FrameField.Rejection))
        {
            var status = reader.ReadMessage(FrameField.Rejection);
            throw new RpcException(new Status((StatusCode)status.ReadInt32(1), status.ReadString(2)));
        }
    }
}

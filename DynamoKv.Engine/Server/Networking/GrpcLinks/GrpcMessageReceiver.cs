using DynamoKv.Engine.Networking.Links;
using DynamoKv.Engine.Networking.Wire;
using Grpc.Core;

namespace DynamoKv.Engine.Networking.GrpcLinks;

/// <summary>Receives the messages of a peer that runs 0.13.0, on a gRPC stream.</summary>
/// <param name="stopping">Completes when this node starts to shut down.</param>
/// <param name="call">
/// Cancels a write. The end of the session must not, because that would abort the call and lose its status.
/// </param>
internal sealed class GrpcMessageReceiver(
    IAsyncStreamReader<WireFrame> input, IServerStreamWriter<WireFrame> output, Task stopping, CancellationToken call)
{
    public async Task RunAsync(IncomingStreamHandler intake, CancellationToken session)
    {
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(session);
        var goAway = SendGoAwayOnStopAsync(ended.Token);
        try
        {
            while (await input.MoveNext(session).ConfigureAwait(false))
            {
                intake.Receive(input.Current);
            }
        }
        finally
        {
            await ended.CancelAsync().ConfigureAwait(false);
            await goAway.ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }
    }

    private async Task SendGoAwayOnStopAsync(CancellationToken cancellation)
    {
        await stopping.WaitAsync(cancellation).ConfigureAwait(false);
        await output.WriteAsync(WireFrame.Create(FrameField.GoAway, []), call).ConfigureAwait(false);
    }
}

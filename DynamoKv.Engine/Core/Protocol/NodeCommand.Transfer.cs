// Administrative commands for range transfers (Dynamo paper, section 4.9).
namespace DynamoKv.Engine.Protocol;

public closed partial record NodeCommand
{
    public closed record OfTransfer(long Number) : NodeCommand(Number);

    /// <summary>Pauses range transfers and orphaned row cleanup. The pause persists across restarts.</summary>
    public sealed record PauseTransfers(long Number) : OfTransfer(Number);

    public sealed record ResumeTransfers(long Number) : OfTransfer(Number);
}

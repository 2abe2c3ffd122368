// Administrative commands for tombstone reaping.
namespace DynamoKv.Engine.Protocol;

public closed partial record NodeCommand
{
    public closed record OfReaping(long Number) : NodeCommand(Number);

    /// <summary>Starts a reaping round immediately for tombstones past their grace period.</summary>
    public sealed record ReapNow(long Number) : OfReaping(Number);
}

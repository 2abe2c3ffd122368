// The timer for buffered writes (Dynamo paper, section 6.1).
namespace DynamoKv.Engine.Protocol;

internal closed partial record NodeTimer
{
    public sealed record FlushDue : NodeTimer;
}

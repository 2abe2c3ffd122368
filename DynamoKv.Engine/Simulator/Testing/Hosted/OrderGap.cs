using DynamoKv.Engine.Testing.Search;

namespace DynamoKv.Engine.Testing.Hosted;

/// <summary>A request that could have raced, but was not tried at every position.</summary>
/// <param name="Request">The method and the key or route, such as "GET cart".</param>
internal sealed record OrderGap(OrderGapKind Kind, string User, string Request)
{
    private const int MaxRequestLength = 80;

    /// <summary>Says which request is missing from the orders, and what to change.</summary>
    public string Describe()
    {
        var request = $"'{WorldStory.Clean(Request, MaxRequestLength)}'";
        var subject = User == TestCluster.UnnamedUser
            ? $"The unnamed request {request}"
            : $"The request {request} of '{User}'";
        return Kind switch
        {
            OrderGapKind.Unnamed => $"{subject} came between the turns of named users. Give its sender a name, or "
                + "send it before or after them.",
            OrderGapKind.NoTurn => $"{subject} took no turn. Send it without a name, before or after the named users.",
            OrderGapKind.OneTurn => $"{subject} took one turn, but real nodes handle its keys separately. Use a "
                + "request per key, or send it without a name, before or after the named users.",
            OrderGapKind.LargeBatch => $"{subject} took no turns after its first {UserTurns.MaxBatchLines} lines. "
                + "Send smaller batches.",
            OrderGapKind.BeforeFaults => $"{subject} took no turn, because it came before 'start_faults', as did "
                + "another user's. Prepare the data without names, or send 'start_faults' first.",
            _ => $"{subject} took no turn, because it came after 'settle', as did another user's. Check the result "
                + "without names, or send 'settle' later.",
        };
    }
}

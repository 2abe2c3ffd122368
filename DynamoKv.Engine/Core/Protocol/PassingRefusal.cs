namespace DynamoKv.Engine.Protocol;

/// <summary>Identifies transient rejections, after which the same request can be retried.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class PassingRefusal
{
    /// <summary>Returns true if a rejection is transient.</summary>
    public static bool Is(ClientResponse.Refused refused)
    {
        ArgumentNullException.ThrowIfNull(refused);
        return refused.IsTransient;
    }
}

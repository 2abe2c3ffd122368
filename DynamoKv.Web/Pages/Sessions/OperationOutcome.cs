namespace DynamoKv.Web.Sessions;

/// <summary>How operations end, in the words of metrics and traces.</summary>
internal static class OperationOutcome
{
    /// <summary>Every word, by its number.</summary>
    public static IReadOnlyList<string> Words { get; } =
        ["success", "exists", "too_many_siblings", "quorum_missed", "timed_out", "refused", "overloaded", "changed"];

    /// <summary>The number of "success"; all others are errors.</summary>
    public const int Success = 0;

    /// <summary>The number of "changed": the conditions of a write did not hold.</summary>
    public const int Changed = 7;

    /// <summary>The number of an answer's word.</summary>
    public static int Of(ClientResponse response) => response switch
    {
        ClientResponse.AlreadyExists => 1,
        ClientResponse.TooManySiblings => 2,
        ClientResponse.QuorumMissed => 3,
        ClientResponse.TimedOut => 4,
        ClientResponse.Refused => 5,
        ClientResponse.Overloaded => 6,
        ClientResponse.Changed => Changed,
        _ => Success,
    };

    /// <summary>The word of a kind of request.</summary>
    public static string Of(OperationKind kind) => kind switch
    {
        OperationKind.Get => "get",
        OperationKind.Put => "put",
        _ => "delete",
    };
}

namespace DynamoKv.Web.Sessions.Monitoring;

/// <summary>Maps client operations and their outcomes to the labels used in metrics and traces.</summary>
internal static class OperationMetricLabels
{
    /// <summary>The outcome labels, by outcome index.</summary>
    public static IReadOnlyList<string> Labels { get; } =
        ["success", "exists", "too_many_siblings", "quorum_missed", "timed_out", "refused", "overloaded", "changed"];

    /// <summary>The index of the "success" outcome. Every other outcome is an error.</summary>
    public const int SuccessIndex = 0;

    /// <summary>The index of the "changed" outcome: a conditional write whose precondition failed.</summary>
    public const int ChangedIndex = 7;

    /// <summary>Returns the outcome index for a response.</summary>
    public static int Classify(ClientResponse response) => response switch
    {
        ClientResponse.AlreadyExists => 1,
        ClientResponse.TooManySiblings => 2,
        ClientResponse.QuorumMissed => 3,
        ClientResponse.TimedOut => 4,
        ClientResponse.Refused => 5,
        ClientResponse.Overloaded => 6,
        ClientResponse.Changed => ChangedIndex,
        _ => SuccessIndex,
    };

    public static string Classify(OperationKind kind) => kind switch
    {
        OperationKind.Get => "get",
        OperationKind.Put => "put",
        _ => "delete",
    };
}

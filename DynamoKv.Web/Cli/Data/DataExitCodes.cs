using DynamoKv.Client;

namespace DynamoKv.Web.Cli.Data;

/// <summary>The exit codes of put, get, delete and keys.</summary>
internal static class DataExitCodes
{
    public const int Success = ExitCodes.Success;
    public const int NotFound = 1;
    public const int Rejected = 2;
    public const int Unavailable = ExitCodes.ServerUnreachable;
    public const int Siblings = 4;
    public const int Incomplete = ExitCodes.Incomplete;
    public const int UnknownOutcome = 5;

    public const string HelpNotes = """
        Exit codes:
          0   The command succeeded.
          1   The key does not exist (get and delete).
          2   An option or argument is invalid, or the server rejected the request. Nothing was written.
          3   The cluster is unreachable or unavailable. Nothing was written.
          4   The key has siblings (get), or has too many to accept the write (put and delete).
              With 'keys --changed-from', deletes of the period may be missing, because they have been reaped.
          5   The outcome is unknown (put and delete). Read the key before you repeat the write.
        """;

    public static int FromError(DynamoKvError error) => error switch
    {
        DynamoKvError.InvalidRequest or DynamoKvError.Unauthenticated or DynamoKvError.Forbidden => Rejected,
        DynamoKvError.TooManySiblings => Siblings,
        _ => Unavailable,
    };
}

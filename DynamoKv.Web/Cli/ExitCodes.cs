namespace DynamoKv.Web.Cli;

/// <summary>The process exit codes. Each command's help describes their exact meaning.</summary>
internal static class ExitCodes
{
    public const int Success = 0;

    /// <summary>The exit code when a request is rejected, or an assertion or check has an unexpected result.</summary>
    public const int Failure = 1;

    /// <summary>The exit code when a result is unknown or the command could not run.</summary>
    public const int Inconclusive = 2;

    public const int ServerUnreachable = 3;

    /// <summary>The exit code when 'admin wait' finds a member that cannot store writes.</summary>
    public const int MemberUnwritable = 4;

    /// <summary>The exit code when an import or grading had no error, but left out some keys or grades.</summary>
    public const int Incomplete = 4;
}

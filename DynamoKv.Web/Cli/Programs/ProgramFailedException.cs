namespace DynamoKv.Web.Cli.Programs;

/// <summary>Marks the result of a run as failed. It is never thrown.</summary>
internal sealed class ProgramFailedException(ProgramExit exit) : Exception(exit.Describe())
{
    public ProgramExit Exit { get; } = exit;
}

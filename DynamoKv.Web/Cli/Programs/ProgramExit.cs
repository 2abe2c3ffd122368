namespace DynamoKv.Web.Cli.Programs;

/// <summary>How one run of a program ended.</summary>
/// <param name="Code">The exit code, or null if the program was stopped at its timeout.</param>
/// <param name="Output">The end of its standard output.</param>
/// <param name="Errors">The end of its standard error.</param>
internal sealed record ProgramExit(int? Code, string Output = "", string Errors = "")
{
    // On Unix, a process that a signal ends has this exit code plus the signal's number.
    private const int SignalBase = 128, MaxSignal = 64;

    /// <summary>Returns a value that is equal for two runs that fail in the same way.</summary>
    public (int? Code, string Pattern) GetSignature() =>
        (Code, Code is null ? "" : ErrorLine.RemoveValues(ErrorLine.Find(Output, Errors) ?? ""));

    /// <summary>Describes the failure in one line.</summary>
    public string Describe() => (Code, ErrorLine.Find(Output, Errors)) switch
    {
        (null, _) => "The program did not end in time. Look for an endless retry, or increase --timeout.",
        ( > SignalBase and <= SignalBase + MaxSignal, var line) when !OperatingSystem.IsWindows() =>
            $"The program exits with code {Code} (signal {Code - SignalBase}){(line is null ? "." : $": {line}")}",
        (_, var line) => line ?? $"The program exits with code {Code}.",
    };
}

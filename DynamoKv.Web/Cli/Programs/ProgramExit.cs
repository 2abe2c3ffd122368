namespace DynamoKv.Web.Cli.Programs;

/// <summary>How one run of a program ended.</summary>
/// <param name="Code">The exit code, or null if the program was stopped at its timeout.</param>
/// <param name="Output">The end of its standard output.</param>
/// <param name="Errors">The end of its standard error.</param>
internal sealed record ProgramExit(int? Code, string Output = "", string Errors = "")
{
    public const int MaxDescribedLines = 20;

    // On Unix, a process that a signal ends has this exit code plus the signal's number.
    private const int SignalBase = 128, MaxSignal = 64;

    /// <summary>The beginning of each stream that was too long to keep. A run that fails early ends there.</summary>
    public string Beginning { get; init; } = "";

    /// <summary>True if <see cref="Without"/> has compared the output with that of a passing run.</summary>
    public bool IsCompared { get; private init; }

    private bool HasNothingNew { get; init; }

    /// <summary>Removes the lines that a passing run also printed, unless no other line would remain.</summary>
    public ProgramExit Without(ProgramExit passing)
    {
        var known = ErrorLine.Split($"{passing.Beginning}\n{passing.Output}\n{passing.Errors}")
            .Select(ErrorLine.RemoveValues)
            .ToHashSet();
        var (output, errors) = (KeepNew(Output), KeepNew(Errors));
        return output.Length + errors.Length > 0
            ? new(Code, output, errors) { IsCompared = true }
            : this with { IsCompared = true, HasNothingNew = true };

        string KeepNew(string text) =>
            string.Join('\n', ErrorLine.Split(text).Where(line => !known.Contains(ErrorLine.RemoveValues(line))));
    }

    public OutputSignature GetSignature() => Code is null || HasNothingNew ? new(Code) : new(Code, Output, Errors);

    /// <summary>Describes the failure with the last lines of both streams, separated by line feeds.</summary>
    public string Describe()
    {
        var lines = GetLastLines();
        var ending = Code is > SignalBase and <= SignalBase + MaxSignal && !OperatingSystem.IsWindows()
            ? $"The program exits with code {Code} (signal {Code - SignalBase})."
            : $"The program exits with code {Code}.";
        string[] heading = Code switch
        {
            null => ["The program did not end in time. Look for an endless retry, or increase --timeout."],
            _ when lines is [] => [ending],
            _ when HasNothingNew => [$"{ending} Apart from values, it prints only what a passing run prints:"],
            > SignalBase => [ending],
            _ => [],
        };
        return string.Join('\n', heading.Concat(lines));
    }

    // Either stream can have the cause, so a busy one must leave half of the lines to the other.
    private string[] GetLastLines()
    {
        var output = ErrorLine.ShortenStackTraces(ErrorLine.Split(Output)).ToList();
        var errors = ErrorLine.ShortenStackTraces(ErrorLine.Split(Errors))
            .TakeLast(Math.Max(MaxDescribedLines / 2, MaxDescribedLines - output.Count));
        return [.. output.Concat(errors).TakeLast(MaxDescribedLines).Select(ErrorLine.Shorten)];
    }
}

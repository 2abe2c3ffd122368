using System.CommandLine;
using System.Runtime.InteropServices;
using System.Text.Json;
using DynamoKv.Client;
using DynamoKv.Web.Sessions.Hosting;

namespace DynamoKv.Web.Cli.Data;

/// <summary>The base class for put and delete. Never reports a write as failed if it may have been applied.</summary>
internal abstract class DataWriteCommand(
    string name, string description, string withoutContext, params Option[] options) : DataCommand(
    name,
    description,
    [
        CreateContextOption(withoutContext),
        .. CreateQuorumOptions("-w", "Number of replicas that must store the write."),
        .. options,
    ])
{
    /// <summary>Sends the write and reports its outcome.</summary>
    protected static async Task<int> WriteAsync(
        DataCommandContext context,
        Func<KeyContext, WriteOptions, CancellationToken, Task<WriteResponse>> write,
        CancellationToken cancellationToken)
    {
        var target = context.Arguments.GetValue<string>("--context") is { } token
            ? KeyContext.FromToken(context.Key, token)
            : KeyContext.Blind(context.Key);
        var writeOptions = new WriteOptions
        {
            WriteQuorum = context.Arguments.GetValue<int?>("-w"),
            SloppyQuorum = GetSloppyQuorum(context),
        };

        // A signal does not undo a write that was sent, so the command survives the signal to report that.
        var interrupted = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        using var interrupt = PosixSignalRegistration.Create(PosixSignal.SIGINT, HandleSignal);
        using var terminate = PosixSignalRegistration.Create(PosixSignal.SIGTERM, HandleSignal);
        using var stop = CancellationTokenSource.CreateLinkedTokenSource(cancellationToken);
        try
        {
            var pending = write(target, writeOptions, stop.Token);
            if (await Task.WhenAny(pending, interrupted.Task) != pending)
            {
                await stop.CancelAsync();
            }

            return await ReportAsync(context, await pending);
        }
        catch (OperationCanceledException)
        {
            return await ReportAsync(context, new WriteResponse(WriteOutcome.Unknown));
        }

        // A second signal stops the process immediately.
        void HandleSignal(PosixSignalContext signal) => signal.Cancel = interrupted.TrySetResult();
    }

    // An empty context, such as an unset shell variable, must not turn into a write that discards unread versions.
    private static Option<string> CreateContextOption(string withoutContext) => CliOptions.Create(
        "--context",
        "value",
        "Context from a read of this key. The write supersedes only the versions that were read. "
        + $"Default: {withoutContext}.",
        text => text.Length > 0 && text.All(character => character is > ' ' and <= '~')
            ? text
            : throw CliOptions.CreateInvalidValueError(
                "--context", TerminalText.Escape(text), "the context that 'get --json' prints"));

    private static async Task<int> ReportAsync(DataCommandContext context, WriteResponse response)
    {
        if (context.IsJsonOutput)
        {
            await PrintJsonAsync(context, response);
        }

        switch (response.Outcome)
        {
            case WriteOutcome.Applied:
                return DataExitCodes.Success;
            case WriteOutcome.NotFound:
                return await context.ReportMissingKeyAsync();
            case WriteOutcome.ConditionFailed:
                await context.Errors.WriteLineAsync("The server rejected the write because a precondition failed.");
                return DataExitCodes.Rejected;
            default:
                await context.Errors.WriteLineAsync(
                    response.Cause is { } cause ? context.Connection.Describe(cause) : "The command was interrupted.");
                await context.Errors.WriteLineAsync(
                    "The outcome is unknown: the write may have been applied, or may be applied later. "
                    + "Read the key before you repeat the write.");
                return DataExitCodes.UnknownOutcome;
        }
    }

    private static async Task PrintJsonAsync(DataCommandContext context, WriteResponse response)
    {
        try
        {
            await context.PrintJsonAsync(new()
            {
                ["key"] = context.Key,
                ["outcome"] = JsonNamingPolicy.SnakeCaseLower.ConvertName(response.Outcome.ToString()),
                ["context"] = response.Context?.Token,
            });
        }
        catch (Exception failure) when (failure is IOException or UnauthorizedAccessException)
        {
            // The exit code must still describe the write.
            await context.Errors.WriteLineAsync($"Cannot print the result: {failure.Message}");
        }
    }
}

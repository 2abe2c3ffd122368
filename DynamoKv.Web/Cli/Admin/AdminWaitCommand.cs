using System.Diagnostics;
using System.Net;
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Web.Cli.Admin;

/// <summary>The 'admin wait' command, which polls a server until it reports no reason to delay a stop.</summary>
internal static class AdminWaitCommand
{
    public const string ExitCodeNote =
        "\n  4   Without --stop: a member cannot store writes, for example because its disk is full.";

    private const string DefaultTimeoutSeconds = "600";

    private const string NeverAdvice =
        "Stop fewer nodes at a time, add members, or omit --stop to accept failed requests.";

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(200);

    public static AdminCommand Create() => new("wait",
        "Wait until every member is up, and none is catching up, auditing, rebuilding or transferring. "
        + "With --stop, wait until it is safe to stop those nodes.",
        RunAsync,
        new ListOption("--stop", "nodes",
            "Nodes that you will stop together, separated by commas or in repeated options. Also wait until every key "
            + "could be read and written without them. Their own state does not matter. Fails at once if the quorums "
            + "never allow it."),
        CliOptions.CreateString("--timeout", "value",
            $"Total time to wait, in seconds. Default: {DefaultTimeoutSeconds}."));

    private static async Task<int> RunAsync(AdminCommandContext call)
    {
        var timeout = AdminConnectionOptions.ParseTimeout(call.GetOption("timeout") ?? DefaultTimeoutSeconds);
        var stop = ParseNodes(call.GetOption("stop"));
        using var deadline = new CancellationTokenSource(timeout);
        var latest = new WaitOutcome(ExitCodes.ServerUnreachable, $"{call.Client.Url} did not respond.");
        var (reporter, stopwatch) = (new WaitReporter(), Stopwatch.StartNew());
        try
        {
            while (true)
            {
                var outcome = await PollAsync(call, stop).WaitAsync(deadline.Token);
                if (outcome.ExitCode is ExitCodes.Success or ExitCodes.MemberUnwritable)
                {
                    return await PrintResultAsync(call, outcome);
                }

                if (outcome.IsFinal)
                {
                    await call.WarnAsync($"{outcome.Message} Waiting cannot change that. {NeverAdvice}");
                    return outcome.ExitCode;
                }

                await call.WarnAsync(reporter.Report(outcome, stopwatch.Elapsed));
                latest = outcome;
                await Task.Delay(PollInterval, deadline.Token);
            }
        }
        catch (OperationCanceledException) when (deadline.IsCancellationRequested)
        {
            await call.WarnAsync(string.Create(CultureInfo.InvariantCulture,
                $"Timed out after {timeout.TotalSeconds:0.#} s. Do not stop a member yet. {latest.Describe()}"));
            return latest.ExitCode;
        }
    }

    private static string? ParseNodes(string? text) => text is null || Array.TrueForAll(text.Split(','), NodeId.IsValid)
        ? text
        : throw new SettingException(
            $"Invalid value '{text}' for --stop. Use node names separated by commas, such as node-1,node-2.");

    // Without --stop, quorums that allow no stop are only reported, because such a cluster must be restarted too.
    private static async Task<int> PrintResultAsync(AdminCommandContext call, WaitOutcome outcome)
    {
        foreach (var advice in outcome.Advice)
        {
            await call.WarnAsync(advice);
        }

        if (outcome.Status.TryGetProperty("stop_warning", out var warning))
        {
            await call.WarnAsync($"Warning: {warning.GetString()}");
        }

        var writer = outcome.ExitCode == ExitCodes.Success ? call.Output : call.ErrorOutput;
        await call.PrintResponseAsync(outcome.Status, (_, _) => writer.WriteLine(outcome.Message));
        return outcome.ExitCode;
    }

    // The server may be the node that is restarting, so its failures are retried, and each poll selects a server again.
    private static async Task<WaitOutcome> PollAsync(AdminCommandContext call, string? stop)
    {
        using var client = call.Client.WithUrl(call.SelectedUrl ?? AdminClient.DefaultUrl);
        try
        {
            var query = stop is null ? "" : $"&stop={Uri.EscapeDataString(stop)}";
            var status = client.GetAsync($"/api/v1/status?fresh=true{query}");
            return WaitOutcome.FromStatus(await status.WaitAsync(AdminClient.DefaultTimeout));
        }
        catch (TimeoutException)
        {
            return new(ExitCodes.ServerUnreachable, $"{client.Url} did not respond.");
        }
        catch (ServerUnreachableException error)
        {
            return new(ExitCodes.ServerUnreachable, error.Message);
        }
        catch (RequestRejectedException error) when (error.Status >= HttpStatusCode.InternalServerError)
        {
            return new(ExitCodes.Failure, error.Message);
        }
    }
}

using System.Diagnostics;
using System.Net;
using System.Text.Json;

namespace DynamoKv.Web.Cli.Admin;

/// <summary>The 'admin wait' command, which polls a server until it reports no reason to delay a stop.</summary>
internal static class AdminWaitCommand
{
    private const string DefaultTimeoutSeconds = "600";

    private static readonly TimeSpan PollInterval = TimeSpan.FromMilliseconds(500);

    public static AdminCommand Create() => new("wait",
        "Wait until it is safe to stop the next node: every member is up, "
        + "and none is catching up, auditing, rebuilding or transferring.",
        RunAsync,
        CliOptions.CreateString("--timeout", "value",
            $"Total time to wait, in seconds. Default: {DefaultTimeoutSeconds}."));

    private static async Task<int> RunAsync(AdminCommandContext call)
    {
        var timeout = AdminConnectionOptions.ParseTimeout(call.GetOption("timeout") ?? DefaultTimeoutSeconds);
        using var deadline = new CancellationTokenSource(timeout);
        var latest = new WaitOutcome(ExitCodes.ServerUnreachable, $"{call.Client.Url} did not respond.");
        var (reporter, stopwatch) = (new WaitReporter(), Stopwatch.StartNew());
        try
        {
            while (true)
            {
                var outcome = await PollAsync(call).WaitAsync(deadline.Token);
                if (outcome.ExitCode == ExitCodes.Success)
                {
                    return await PrintSuccessAsync(call, outcome);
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

    // Waiting cannot fix a full disk or a weak quorum, and a restart may be the remedy, so both are only reported.
    private static async Task<int> PrintSuccessAsync(AdminCommandContext call, WaitOutcome outcome)
    {
        foreach (var advice in outcome.Advice)
        {
            await call.WarnAsync(advice);
        }

        if (outcome.Status.TryGetProperty("stop_warning", out var warning))
        {
            await call.WarnAsync($"Warning: {warning.GetString()}");
        }

        return await call.PrintResponseAsync(outcome.Status, (_, text) => text.WriteLine(outcome.Message));
    }

    // The server may be the node that is restarting, so its failures are retried, and each poll selects a server again.
    private static async Task<WaitOutcome> PollAsync(AdminCommandContext call)
    {
        using var client = call.Client.WithUrl(call.SelectedUrl ?? AdminClient.DefaultUrl);
        try
        {
            return WaitOutcome.FromStatus(await GetFreshStatusAsync(client).WaitAsync(AdminClient.DefaultTimeout));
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

    // An older release rejects the parameter with the same status as other bad requests, so check for the field first.
    private static async Task<JsonElement> GetFreshStatusAsync(AdminClient client) =>
        await client.GetAsync("/api/v1/status") is { ValueKind: JsonValueKind.Object } cached
        && cached.TryGetProperty("stop_blockers", out _)
            ? await client.GetAsync("/api/v1/status?fresh=true")
            : throw new RequestRejectedException(
                $"{client.Url} runs a release that does not support 'admin wait'. Set --url to an upgraded member.");
}

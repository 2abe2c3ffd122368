using DynamoKv.Web.Cli;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.Hosting.Security;
using DynamoKv.Web.Sessions.Hosting;
using DynamoKv.Web.UI.Classrooms.Model;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;

namespace DynamoKv.Web.Hosting;

/// <summary>Prints the server's URL and two example commands as soon as the server is ready.</summary>
internal sealed partial class StartupMessageService(
    IServer server, IReadinessCheck readiness, AccessTokens tokens, StartupOutput output, IHostApplicationLifetime lifetime,
    TimeProvider time, ServerOptions options, IServiceProvider services, ILogger<StartupMessageService> log) : BackgroundService
{
    private static readonly TimeSpan ReadinessPollInterval = TimeSpan.FromMilliseconds(200);

    public static string FormatIntroduction(string address) => $"Open {address} in a browser, or try these commands:";

    public static string FormatPutExample(string address, bool needsToken) =>
        ExampleRequests.ForThisSystem.FormatPut(address, needsToken);

    public static string FormatGetExample(string address, bool needsToken) =>
        ExampleRequests.ForThisSystem.FormatGet(address, needsToken);

    /// <summary>Returns a URL for local clients by replacing a wildcard host with localhost.</summary>
    public static string ToLocalUrl(string address) =>
        address.Replace("//[::]", "//localhost", StringComparison.Ordinal).Replace("//0.0.0.0", "//localhost", StringComparison.Ordinal)
            .Replace("//*", "//localhost", StringComparison.Ordinal).Replace("//+", "//localhost", StringComparison.Ordinal).TrimEnd('/');

    /// <inheritdoc/>
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        if (!await WaitForStartAsync(stoppingToken)
            || server.Features.Get<IServerAddressesFeature>()?.Addresses.ToArray() is not [var listening, ..] addresses)
        {
            return;
        }

        var address = ToLocalUrl(listening);
        if (readiness.NotReadyReason is { } problem)
        {
            Waiting(log, address, problem);
            using var timer = new PeriodicTimer(ReadinessPollInterval, time);
            while (readiness.NotReadyReason is not null)
            {
                await timer.WaitForNextTickAsync(stoppingToken);
            }
        }

        if (options.Class is { } mode && services.GetRequiredService<ClassroomRegistry>().All is [.., var classroom])
        {
            // The password must not reach the logs.
            await (output.Writer ?? Console.Error).WriteAsync(
                mode.Describe(new Uri(address).Port, classroom.Code), CancellationToken.None);
        }
        else if (output.Writer is null)
        {
            Ready(log, address);
            Command(log, FormatPutExample(address, !tokens.IsAuthenticationDisabled));
            Command(log, FormatGetExample(address, !tokens.IsAuthenticationDisabled));
        }
        else if (log.IsEnabled(LogLevel.Information))
        {
            // Write the message in one call so that log records cannot appear between its lines.
            await output.Writer.WriteAsync(FormatPlainMessage(address, addresses), CancellationToken.None);
        }
    }

    private string FormatPlainMessage(string address, string[] listening)
    {
        var text = new StringBuilder()
            .Append(DynamoKvCommand.Version).Append(output.IsSimulator ? " simulator" : " node")
            .Append(" is listening on ").AppendLine(string.Join(", ", listening))
            .AppendLine(FormatIntroduction(address))
            .AppendLine()
            .AppendLine(FormatPutExample(address, !tokens.IsAuthenticationDisabled))
            .AppendLine(FormatGetExample(address, !tokens.IsAuthenticationDisabled))
            .AppendLine();
        return (output.IsSimulator ? text.AppendLine("Press Ctrl+C to stop.") : text).ToString();
    }

    /// <summary>Waits for the application to start. Returns false if the application stops first.</summary>
    private async Task<bool> WaitForStartAsync(CancellationToken stopping)
    {
        var started = new TaskCompletionSource<bool>(TaskCreationOptions.RunContinuationsAsynchronously);
        await using var startedRegistration = lifetime.ApplicationStarted.Register(() => started.TrySetResult(true));
        await using var stoppingRegistration = stopping.Register(() => started.TrySetResult(false));
        return await started.Task;
    }

    [LoggerMessage(Level = LogLevel.Information, Message = "Open {Address} in a browser, or try the following two commands")]
    private static partial void Ready(ILogger log, string address);

    [LoggerMessage(Level = LogLevel.Information, Message = "{Command}")]
    private static partial void Command(ILogger log, string command);

    [LoggerMessage(Level = LogLevel.Information, Message =
        "The server is listening on {Address} but is not ready yet: {Problem}")]
    private static partial void Waiting(ILogger log, string address, string problem);
}

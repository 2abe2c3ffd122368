using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using DynamoKv.Web.Cli.Data;

namespace DynamoKv.Tests.Cli.Data;

/// <summary>Tests put and delete against a server that receives the request but never responds.</summary>
public sealed class UnknownOutcomeCommandTests : IDisposable
{
    private readonly TcpListener _server = new(IPAddress.Loopback, 0);

    public UnknownOutcomeCommandTests() => _server.Start();

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    private string Url => $"http://{_server.LocalEndpoint}";

    public void Dispose() => _server.Dispose();

    [Theory]
    [InlineData("put cart milk")]
    [InlineData("delete cart")]
    public async Task A_dropped_connection_has_exit_code_5_and_is_not_retried(string commandLine)
    {
        var running = DataCommandResult.RunAsync([.. commandLine.Split(' '), "--json", "--url", Url]);
        (await AcceptRequestAsync(running)).Dispose();

        var result = await running;

        Assert.Equal((5, "unknown"), (result.Code, result.Json.GetProperty("outcome").GetString()));
        Assert.Contains("may have been applied", result.Errors, StringComparison.Ordinal);
        Assert.False(_server.Pending());
    }

    // SIGINT has the same handler, but a test that runs as a background job passes it on as ignored.
    [Fact]
    public async Task A_write_that_is_interrupted_by_a_signal_has_exit_code_5()
    {
        Requires.Signals();
        var program = Path.Combine(AppContext.BaseDirectory, "DynamoKv.Web.dll");
        string[] arguments = [program, "put", "cart", "milk", "--url", Url, "--timeout", "600"];
        using var process = Process.Start(new ProcessStartInfo("dotnet", arguments) { RedirectStandardError = true })!;
        var errors = process.StandardError.ReadToEndAsync(Cancellation);
        using var connection = await AcceptRequestAsync(errors);

        Assert.True(process.Signal(PosixSignal.SIGTERM));
        await process.WaitForExitAsync(Cancellation);

        Assert.Equal(DataExitCodes.UnknownOutcome, process.ExitCode);
        Assert.Contains("interrupted", await errors, StringComparison.Ordinal);
    }

    private async Task<Socket> AcceptRequestAsync(Task command)
    {
        var accepting = _server.AcceptSocketAsync(Cancellation).AsTask();
        Assert.Same(accepting, await Task.WhenAny(accepting, command));
        var connection = await accepting;
        Assert.NotEqual(0, await connection.ReceiveAsync(new byte[4_096], Cancellation));
        return connection;
    }
}

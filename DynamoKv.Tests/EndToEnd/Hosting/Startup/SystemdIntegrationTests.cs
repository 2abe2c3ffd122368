// Tests the notifications that the server sends to systemd.
using System.Diagnostics;
using System.Net.Sockets;
using System.Runtime.InteropServices;
using DynamoKv.Tests.Storage;

namespace DynamoKv.Tests.Hosting.Startup;

public sealed class SystemdIntegrationTests
{
    [Fact]
    public async Task Server_notifies_systemd_when_it_is_ready_and_when_it_stops()
    {
        Requires.Linux("systemd notifications");
        using var folder = new TemporaryFolder();
        var path = Path.Combine(folder.Path, "notify");
        using var socket = new Socket(AddressFamily.Unix, SocketType.Dgram, ProtocolType.Unspecified);
        socket.Bind(new UnixDomainSocketEndPoint(path));
        var start = new ProcessStartInfo("dotnet") { Environment = { ["NOTIFY_SOCKET"] = path } };
        foreach (var argument in new[] { Path.Combine(AppContext.BaseDirectory, "DynamoKv.Web.dll"), "--port=0",
            "--DynamoKv:Storage:Kind=memory", "--Logging:LogLevel:Default=None" })
        {
            start.ArgumentList.Add(argument);
        }

        using var server = Process.Start(start)!;
        try
        {
            Assert.Equal("READY=1", await ReceiveNotificationAsync(socket));
            Assert.True(server.Signal(PosixSignal.SIGTERM));
            Assert.Equal("STOPPING=1", await ReceiveNotificationAsync(socket));
            await server.WaitForExitAsync(TestContext.Current.CancellationToken).WaitAsync(Eventually.Timeout, TestContext.Current.CancellationToken);
            Assert.Equal(0, server.ExitCode);
        }
        finally
        {
            if (!server.HasExited)
            {
                server.Kill();
            }
        }
    }

    private static async Task<string> ReceiveNotificationAsync(Socket socket)
    {
        var buffer = new byte[256];
        using var timeout = new CancellationTokenSource(Eventually.Timeout);
        return Encoding.UTF8.GetString(buffer, 0, await socket.ReceiveAsync(buffer, SocketFlags.None, timeout.Token));
    }
}

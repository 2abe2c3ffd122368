// Tests common startup problems: a mismatched private key, the wrong URL scheme, and a shutdown during startup.
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using DynamoKv.Engine.Hosting;
using DynamoKv.Tests.Cli.Admin;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Cli;
using DynamoKv.Web.Hosting;
using DynamoKv.Web.Hosting.Configuration;
using DynamoKv.Web.RealRuns.Processes;
using Microsoft.Extensions.DependencyInjection;
using static DynamoKv.Tests.Hosting.NodeHostHelpers;

namespace DynamoKv.Tests.Hosting.Startup;

public sealed class StartupErrorTests : IDisposable
{
    private const string CertificateOption = "--Kestrel:Certificates:Default";

    private readonly TemporaryFolder _folder = new();
    private readonly int _port = FreePorts.FindConsecutive(1)[0];

    public StartupErrorTests()
    {
        using ECDsa own = ECDsa.Create(ECCurve.NamedCurves.nistP256), other = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var certificate = new CertificateRequest("CN=localhost", own, HashAlgorithmName.SHA256).CreateSelfSigned(
            DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(1));
        File.WriteAllText(Path.Combine(_folder.Path, "node.pem"), certificate.ExportCertificatePem());
        File.WriteAllText(Path.Combine(_folder.Path, "node.key"), own.ExportPkcs8PrivateKeyPem());
        File.WriteAllText(Path.Combine(_folder.Path, "other.key"), other.ExportPkcs8PrivateKeyPem());
    }

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(null, "requires a private key")]
    [SlowData("other.key", "as the private key of")]
    [SlowData("node.pem", "as the private key of")]
    [SlowData("missing.key", "as the private key of")]
    public void Rejects_an_HTTPS_certificate_with_a_missing_or_mismatched_key(string? key, string expected) =>
        Assert.Contains(expected, Assert.Throws<SettingException>(() => DynamoKvServer.ValidateStartup(BuildArguments(key))).Message, StringComparison.Ordinal);

    [Slow]
    [Theory]
    [InlineData("https", "--ca <file>")]
    [InlineData("http", "Use https://")]
    public async Task Admin_command_suggests_a_fix_when_the_TLS_connection_fails(string scheme, string advice)
    {
        DynamoKvServer.ValidateStartup(BuildArguments("node.key"));
        await using var app = DynamoKvServer.Build(BuildArguments("node.key"));
        await WithTimeout(app.StartAsync(TestContext.Current.CancellationToken));

        var (_, _, errors) = await AdminCommandFixture.RunAsync(null, "admin", "status", "--url", $"{scheme}://127.0.0.1:{_port}");

        Assert.Contains(advice, errors, StringComparison.Ordinal);
        await WithTimeout(app.StopAsync(TestContext.Current.CancellationToken));
    }

    [Slow]
    [Fact]
    public async Task Node_stopped_during_startup_exits_without_an_error()
    {
        await using var app = DynamoKvServer.Build(BuildArguments("node.key"));
        app.Lifetime.StopApplication();

        await WithTimeout(DynamoKvServer.RunUntilStoppedAsync(app));

        Assert.True(app.Lifetime.ApplicationStopped.IsCancellationRequested);
        Assert.NotNull(app.Services.GetRequiredService<INodeHost>().Trouble);
    }

    private string[] BuildArguments(string? key)
    {
        string[] arguments = ["node", "--id=node-1", "--node-port=0", $"--urls=https://127.0.0.1:{_port}",
            $"--data={_folder.Path}/data", $"{CertificateOption}:Path={_folder.Path}/node.pem"];
        return [.. CommandLine.ParseArguments(key is null ? arguments : [.. arguments, $"{CertificateOption}:KeyPath={_folder.Path}/{key}"]).Arguments];
    }
}

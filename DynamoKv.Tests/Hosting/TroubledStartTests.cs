// Starts that go wrong in the ways of every day: a key that does not fit, the other scheme, a stop in the middle.
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using DynamoKv.Benchmarks.Processes;
using DynamoKv.Engine.Hosting;
using DynamoKv.Tests.Hosting.Administration;
using DynamoKv.Tests.Storage;
using DynamoKv.Web.Hosting;
using Microsoft.Extensions.DependencyInjection;
using static DynamoKv.Tests.Hosting.HostBench;

namespace DynamoKv.Tests.Hosting;

public sealed class TroubledStartTests : IDisposable
{
    private const string Https = "--Kestrel:Certificates:Default";

    private readonly TemporaryFolder _folder = new();
    private readonly int _port = FreePorts.InARow(1)[0];

    public TroubledStartTests()
    {
        using ECDsa own = ECDsa.Create(ECCurve.NamedCurves.nistP256), other = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var certificate = new CertificateRequest("CN=localhost", own, HashAlgorithmName.SHA256).CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(1));
        File.WriteAllText(Path.Combine(_folder.Path, "node.pem"), certificate.ExportCertificatePem());
        File.WriteAllText(Path.Combine(_folder.Path, "node.key"), own.ExportPkcs8PrivateKeyPem());
        File.WriteAllText(Path.Combine(_folder.Path, "other.key"), other.ExportPkcs8PrivateKeyPem());
    }

    public void Dispose() => _folder.Dispose();

    [Theory]
    [InlineData(null, "requires a private key")]
    [InlineData("other.key", "as the private key of")]
    [InlineData("node.pem", "as the private key of")]
    [InlineData("missing.key", "as the private key of")]
    public void A_certificate_without_its_key_is_one_sentence(string? key, string sentence) =>
        Assert.Contains(sentence, Assert.Throws<SettingException>(() => DynamoKvServer.Check(Words(key))).Message, StringComparison.Ordinal);

    [Theory]
    [InlineData("https", "--ca <file>")]
    [InlineData("http", "Use https://")]
    public async Task An_administrator_who_does_not_get_through_TLS_is_told_how(string scheme, string advice)
    {
        DynamoKvServer.Check(Words("node.key"));
        await using var app = DynamoKvServer.Build(Words("node.key"));
        await Soon(app.StartAsync(TestContext.Current.CancellationToken));

        var (_, _, errors) = await AdminBench.RunAsync(null, "admin", "status", "--url", $"{scheme}://127.0.0.1:{_port}");

        Assert.Contains(advice, errors, StringComparison.Ordinal);
        await Soon(app.StopAsync(TestContext.Current.CancellationToken));
    }

    [Fact]
    public async Task A_node_that_is_told_to_stop_before_it_listens_ends_without_a_failure()
    {
        await using var app = DynamoKvServer.Build(Words("node.key"));
        app.Lifetime.StopApplication();

        await Soon(DynamoKvServer.RunUntilStoppedAsync(app));

        Assert.True(app.Lifetime.ApplicationStopped.IsCancellationRequested);
        Assert.NotNull(app.Services.GetRequiredService<INodeHost>().Trouble);
    }

    private string[] Words(string? key)
    {
        string[] words = ["node", "--id=node-1", "--node-port=0", $"--urls=https://127.0.0.1:{_port}", $"--data={_folder.Path}/data", $"{Https}:Path={_folder.Path}/node.pem"];
        return [.. CommandLine.Read(key is null ? words : [.. words, $"{Https}:KeyPath={_folder.Path}/{key}"]).Arguments];
    }
}

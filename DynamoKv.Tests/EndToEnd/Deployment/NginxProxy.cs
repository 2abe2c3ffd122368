using System.Diagnostics;
using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;

namespace DynamoKv.Tests.Deployment;

/// <summary>Runs the installed nginx on a free loopback port, with all of its files in a temporary folder.</summary>
internal sealed class NginxProxy : IAsyncDisposable
{
    private const int MaxStartAttempts = 5;

    private static readonly string[] TemporaryFileKinds = ["client_body", "proxy", "fastcgi", "uwsgi", "scgi"];

    private readonly string _executable = Requires.Nginx();
    private readonly string _folder = Directory.CreateTempSubdirectory("dynamokv-nginx-").FullName;
    private Process? _process;
    private string? _certificateHash;

    private NginxProxy()
    {
    }

    /// <summary>The scheme, host and port.</summary>
    public string Origin { get; private set; } = "";

    /// <summary>The server settings that the header of deploy/nginx.conf asks for, as command-line options.</summary>
    public static string[] ExampleSettings =>
    [
        .. File.ReadLines(ExamplePath).Where(line => line.StartsWith("#   DynamoKv__", StringComparison.Ordinal))
            .Select(line => "--" + line.TrimStart('#', ' ').Replace("__", ":", StringComparison.Ordinal)),
    ];

    private static string ExamplePath => Repository.GetPath("deploy/nginx.conf");

    /// <summary>Starts nginx with deploy/nginx.conf. Only the addresses and the certificate are replaced.</summary>
    /// <remarks>The surrounding site compresses every response, as many do.</remarks>
    public static Task<NginxProxy> StartExampleAsync(params string[] servers) => StartAsync("https", (proxy, port) =>
        new StringBuilder("gzip on; gzip_types *; gzip_min_length 0;\n" + File.ReadAllText(ExamplePath))
            .Replace("127.0.0.1:8080", string.Join("; server ", servers.Select(server => new Uri(server).Authority)))
            .Replace("listen 443", $"listen 127.0.0.1:{port}")
            .Replace("/etc/ssl/certs/kv.example.com.pem", proxy.WriteCertificateAndKey())
            .Replace("/etc/ssl/private/kv.example.com.key", Path.Combine(proxy._folder, "key.pem"))
            .ToString());

    /// <summary>Starts nginx with its default proxy settings and no limit on the body size.</summary>
    public static Task<NginxProxy> StartPlainAsync(string server) => StartAsync("http", (_, port) =>
        $"server {{ listen 127.0.0.1:{port}; client_max_body_size 0; location / {{ proxy_pass {server}; }} }}");

    /// <summary>Creates a client that trusts only this proxy's certificate and does not follow redirects.</summary>
    public HttpClient CreateClient() => new(new SocketsHttpHandler
    {
        AllowAutoRedirect = false,
        UseProxy = false,
        SslOptions = { RemoteCertificateValidationCallback = (_, one, _, _) => IsOwnCertificate(one) },
    })
    {
        BaseAddress = new Uri(Origin),
        Timeout = TimeSpan.FromMinutes(4),
    };

    public async ValueTask DisposeAsync()
    {
        if (_process is not null)
        {
            _process.Kill();
            await _process.WaitForExitAsync();
            _process.Dispose();
        }

        Directory.Delete(_folder, recursive: true);
    }

    /// <summary>Skips the test if nginx is missing, or fails it if nginx is required.</summary>
    private static async Task<NginxProxy> StartAsync(string scheme, Func<NginxProxy, int, string> configure)
    {
        var proxy = new NginxProxy();
        try
        {
            // Another test can take the port before nginx binds it.
            for (var attempt = 0; attempt < MaxStartAttempts; attempt++)
            {
                var port = FindFreePort();
                if (await proxy.TryStartAsync(configure(proxy, port)))
                {
                    proxy.Origin = $"{scheme}://127.0.0.1:{port}";
                    return proxy;
                }
            }

            var log = await File.ReadAllTextAsync(Path.Combine(proxy._folder, "error.log"));
            throw new InvalidOperationException($"nginx did not start: {log}");
        }
        catch
        {
            await proxy.DisposeAsync();
            throw;
        }
    }

    private static int FindFreePort()
    {
        using var listener = new TcpListener(IPAddress.Loopback, 0);
        listener.Start();
        return ((IPEndPoint)listener.LocalEndpoint).Port;
    }

    private bool IsOwnCertificate(X509Certificate? certificate) =>
        certificate is not null && certificate.GetCertHashString(HashAlgorithmName.SHA256) == _certificateHash;

    private async Task<bool> TryStartAsync(string httpBlock)
    {
        var (configuration, pid) = (Path.Combine(_folder, "nginx.conf"), Path.Combine(_folder, "nginx.pid"));
        var temporaryPaths = string.Concat(TemporaryFileKinds.Select(kind => $"{kind}_temp_path {_folder}/{kind};\n"));
        await File.WriteAllTextAsync(configuration, $$"""
            daemon off; master_process off; pid {{pid}}; events {}
            http { access_log off; root {{_folder}}/empty; {{temporaryPaths}} {{httpBlock}} }
            """);
        _process?.Dispose();
        var process = Process.Start(_executable, ["-e", Path.Combine(_folder, "error.log"), "-c", configuration]);
        _process = process;
        // nginx writes its process ID after it has opened its listening sockets.
        await Eventually.AssertAsync(() => Task.FromResult(process.HasExited || File.Exists(pid)), "nginx starts");
        return !process.HasExited;
    }

    /// <summary>Returns the path of the certificate.</summary>
    private string WriteCertificateAndKey()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        using var certificate = new CertificateRequest("CN=127.0.0.1", key, HashAlgorithmName.SHA256)
            .CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddDays(1));
        _certificateHash = certificate.GetCertHashString(HashAlgorithmName.SHA256);
        var path = Path.Combine(_folder, "certificate.pem");
        File.WriteAllText(path, certificate.ExportCertificatePem());
        File.WriteAllText(Path.Combine(_folder, "key.pem"), key.ExportPkcs8PrivateKeyPem());
        return path;
    }
}

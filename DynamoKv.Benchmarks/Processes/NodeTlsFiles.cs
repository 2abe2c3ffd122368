using System.Security.Cryptography;
using DynamoKv.Web.Cli.Provisioning;

namespace DynamoKv.Benchmarks.Processes;

/// <summary>
/// The files for TLS between nodes, whose clients still use plain HTTP. The nodes share one certificate, and already
/// trust the certificate that will replace it.
/// </summary>
public sealed class NodeTlsFiles
{
    private const string CertificateFile = "DynamoKv__Security__NodeCertificate";
    private const string KeyFile = "DynamoKv__Security__NodeKey";

    private readonly string _current;
    private readonly string _next;

    /// <param name="folder">A new folder for the files.</param>
    public NodeTlsFiles(string folder)
    {
        (_current, _next) = (Path.Combine(folder, "current"), Path.Combine(folder, "next"));
        var authority = Path.Combine(folder, "authority.pem");
        foreach (var path in new[] { _current, _next })
        {
            new SecretsFolder(path, ECDsa.Create).Create();
            File.AppendAllText(authority, File.ReadAllText(Path.Combine(path, CertificateFile)));
        }

        Settings =
        [
            $"--DynamoKv:Security:NodeCertificate={Path.Combine(_current, CertificateFile)}",
            $"--DynamoKv:Security:NodeKey={Path.Combine(_current, KeyFile)}",
            $"--DynamoKv:Security:NodeAuthority={authority}",
        ];
    }

    /// <summary>The command-line options that make a node use the files.</summary>
    public IReadOnlyList<string> Settings { get; }

    /// <summary>Replaces the certificate and its key. A running node loads them within 10 seconds.</summary>
    public void Renew()
    {
        File.Move(Path.Combine(_next, KeyFile), Path.Combine(_current, KeyFile), overwrite: true);
        File.Move(Path.Combine(_next, CertificateFile), Path.Combine(_current, CertificateFile), overwrite: true);
    }
}

using System.Collections.Concurrent;
using System.Net;
using System.Net.Security;
using DynamoKv.Engine.Networking;
using DynamoKv.Web.Hosting.Configuration;
using Microsoft.AspNetCore.Connections;
using Microsoft.AspNetCore.Server.Kestrel.Core;

namespace DynamoKv.Web.Hosting.Certificates;

/// <summary>
/// The certificates of the client ports. Kestrel selects one of the certificates that it loaded at startup, and this
/// class substitutes the current chain from the same files in each handshake.
/// </summary>
internal sealed class HttpsCertificates
{
    private const int AnyPort = 0;

    private readonly IConfigurationSection _kestrel;
    private readonly List<(int Port, HttpsCertificateFiles Files)> _sources = [];

    // A certificate from the system's store has no file, and is known only from a handshake.
    private readonly ConcurrentDictionary<string, CertificateValidity> _validityByThumbprint = new();

    public HttpsCertificates(IConfiguration configuration, TimeProvider time)
    {
        _kestrel = configuration.GetSection("Kestrel");
        var withFiles = FindSections(configuration).Where(one => one.Section["Path"] is { Length: > 0 });
        foreach (var (port, section) in withFiles)
        {
            try
            {
                _sources.Add((port, new HttpsCertificateFiles(section, time)));
            }
            catch (Exception error) when (RenewalRules.IsFileProblem(error))
            {
                // Kestrel reads the same files next, and its error stops the server.
            }
        }
    }

    public IEnumerable<HttpsCertificateFiles> Files => _sources.Select(source => source.Files);

    public IEnumerable<CertificateValidity> InUse => Files
        .Select(files => CertificateValidity.Of(files.Current.TargetCertificate)).Concat(_validityByThumbprint.Values);

    public void Configure(KestrelServerOptions server)
    {
        // Kestrel's own reloading closes an endpoint's connections, and does not check the new certificate first.
        server.Configure(_kestrel, reloadOnChange: false);
        server.ConfigureHttpsDefaults(https => https.OnAuthenticate = UseCurrentCertificate);
    }

    // The default certificate comes last, so that an endpoint's own certificate takes precedence.
    private static IEnumerable<(int Port, IConfigurationSection Section)> FindSections(IConfiguration configuration)
    {
        var endpoints = configuration.GetSection("Kestrel:Endpoints").GetChildren().ToList();
        var usesDefault = endpoints.Count == 0 && ServerAddress.GetConfiguredAddresses(configuration).Any(IsHttps);
        foreach (var endpoint in endpoints.Where(endpoint => IsHttps(endpoint["Url"])))
        {
            var own = endpoint.GetSection("Certificate");
            usesDefault |= !own.Exists();
            var port = BindingAddress.Parse(endpoint["Url"]!).Port;
            foreach (var section in GetSniSections(endpoint).Append(own))
            {
                yield return (port, section);
            }
        }

        foreach (var section in GetSniSections(configuration.GetSection("Kestrel:EndpointDefaults")))
        {
            yield return (AnyPort, section);
        }

        if (usesDefault)
        {
            yield return (AnyPort, configuration.GetSection("Kestrel:Certificates:Default"));
        }
    }

    private static IEnumerable<IConfigurationSection> GetSniSections(IConfigurationSection endpoint) =>
        endpoint.GetSection("Sni").GetChildren().Select(host => host.GetSection("Certificate"));

    private static bool IsHttps(string? address) =>
        address is not null && address.StartsWith("https:", StringComparison.OrdinalIgnoreCase);

    private void UseCurrentCertificate(ConnectionContext connection, SslServerAuthenticationOptions handshake)
    {
        if (handshake.ServerCertificateContext?.TargetCertificate is not { } loaded)
        {
            return;
        }

        var port = (connection.LocalEndPoint as IPEndPoint)?.Port ?? AnyPort;
        var (_, files) = _sources.Find(
            source => (source.Port == port || source.Port == AnyPort) && source.Files.IsSourceOf(loaded));
        if (files is null)
        {
            _validityByThumbprint[loaded.Thumbprint] = CertificateValidity.Of(loaded);
        }
        else
        {
            _validityByThumbprint.TryRemove(loaded.Thumbprint, out _);
            handshake.ServerCertificateContext = files.Current;
        }
    }
}

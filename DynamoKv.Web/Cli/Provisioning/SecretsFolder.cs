using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using DynamoKv.Engine.Storage.Files;
using DynamoKv.Web.Hosting.Security;

namespace DynamoKv.Web.Cli.Provisioning;

/// <summary>
/// Writes the files that a node reads from DYNAMOKV_SECRETS. The cluster secret is always written last, so a folder
/// that contains it is complete.
/// </summary>
/// <param name="createKey">Generates the private key of the certificate.</param>
internal sealed class SecretsFolder(string path, Func<ECCurve, ECDsa> createKey)
{
    public const string TokenFile = "ignore.token";

    private const string ClusterSecretFile = "DynamoKv__Security__ClusterSecret";
    private const string TokenHashFile = "DynamoKv__Security__Tokens__0__Sha256";
    private const string TokenScopesFile = "DynamoKv__Security__Tokens__0__Scopes";
    private const string CertificateFile = "DynamoKv__Security__NodeCertificate";
    private const string KeyFile = "DynamoKv__Security__NodeKey";
    private const string OldClusterSecretFile = "cluster-secret";
    private const string TokenScopes = "read,write,admin";

    // 43 letters and digits carry 256 bits, and need no quoting in any shell.
    private const int SecretLength = 43;
    private const string SecretAlphabet = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789";

    private static readonly TimeSpan CertificateLifetime = TimeSpan.FromDays(3650);

    // Lets a node whose clock is behind accept a certificate that was just created.
    private static readonly TimeSpan CertificateBackdating = TimeSpan.FromDays(1);

    private static readonly (string Old, string New)[] RenamedFiles =
        [("token", TokenFile), ("token-sha256", TokenHashFile), (OldClusterSecretFile, ClusterSecretFile)];

    public bool HasOldFileNames => File.Exists(GetPath(OldClusterSecretFile)) && !HasClusterSecret;

    public bool HasClusterSecret => File.Exists(GetPath(ClusterSecretFile));

    public bool HasCertificate => File.Exists(GetPath(CertificateFile));

    /// <summary>True if the folder is missing, or contains only files that Git or the macOS Finder adds.</summary>
    public bool IsEmpty => !Directory.Exists(path)
        || Directory.GetFileSystemEntries(path).All(entry => Path.GetFileName(entry) is ".gitignore" or ".DS_Store");

    /// <summary>Fills an empty folder with new secrets. If a step fails, the folder is emptied again.</summary>
    public void Create()
    {
        SecretPermissions.CreatePrivateFolder(path);
        var token = CreateSecret();
        try
        {
            AtomicFile.Write(GetPath(TokenFile), token);
            SecretPermissions.RestrictToOwner(GetPath(TokenFile));
            WriteSetting(TokenHashFile, Convert.ToHexStringLower(AccessToken.ComputeHash(token)));
            WriteSetting(TokenScopesFile, TokenScopes);
            AddCertificate();
            WriteSetting(ClusterSecretFile, CreateSecret());
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or CryptographicException)
        {
            string[] files = [ClusterSecretFile, CertificateFile, KeyFile, TokenScopesFile, TokenHashFile, TokenFile];
            Array.ForEach(files, name => File.Delete(GetPath(name)));
            throw;
        }
    }

    /// <summary>Adds a self-signed certificate that all nodes share. It also serves as their CA.</summary>
    public void AddCertificate()
    {
        using var key = createKey(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=dynamokv", key, HashAlgorithmName.SHA256);

        // During a renewal, nodes trust two certificates with the same name, which only the key ID distinguishes.
        var keyId = new X509SubjectKeyIdentifierExtension(request.PublicKey, critical: false);
        request.CertificateExtensions.Add(keyId);
        request.CertificateExtensions.Add(X509AuthorityKeyIdentifierExtension.CreateFromSubjectKeyIdentifier(keyId));
        request.CertificateExtensions.Add(X509BasicConstraintsExtension.CreateForCertificateAuthority());
        var now = TimeProvider.System.GetUtcNow();
        using var certificate = request.CreateSelfSigned(now - CertificateBackdating, now + CertificateLifetime);

        // The key is written first, so that the certificate never exists without its key.
        WriteSetting(KeyFile, key.ExportPkcs8PrivateKeyPem() + "\n");
        WriteSetting(CertificateFile, certificate.ExportCertificatePem() + "\n");
    }

    /// <summary>Gives the files of an earlier version their current names. Resumes if it was interrupted.</summary>
    public void RenameOldFiles()
    {
        WriteSetting(TokenScopesFile, TokenScopes);
        foreach (var (oldName, newName) in RenamedFiles.Where(file => File.Exists(GetPath(file.Old))))
        {
            AtomicFile.Rename(GetPath(oldName), GetPath(newName));
        }
    }

    private static string CreateSecret() => RandomNumberGenerator.GetString(SecretAlphabet, SecretLength);

    private void WriteSetting(string name, string value)
    {
        AtomicFile.Write(GetPath(name), value);
        SecretPermissions.AllowContainersToRead(GetPath(name));
    }

    private string GetPath(string name) => Path.Combine(path, name);
}

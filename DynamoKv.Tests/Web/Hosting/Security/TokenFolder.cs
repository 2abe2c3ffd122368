using DynamoKv.Tests.Storage;
using DynamoKv.Web.Hosting.Security;

namespace DynamoKv.Tests.Hosting.Security;

/// <summary>A secrets folder whose token files a test changes.</summary>
internal sealed class TokenFolder : IDisposable
{
    private readonly TemporaryFolder _parent = new();

    public TokenFolder() => Directory.CreateDirectory(Path);

    public string Path => System.IO.Path.Combine(_parent.Path, "secrets");

    public string Option => $"--DYNAMOKV_SECRETS={Path}";

    public static string Hash(string token) => Convert.ToHexStringLower(AccessToken.ComputeHash(token));

    public string GetFile(int index, string field) =>
        System.IO.Path.Combine(Path, $"DynamoKv__Security__Tokens__{index}__{field}");

    public TokenFolder Add(int index, string token, string scopes)
    {
        Write(index, "Scopes", scopes);
        Write(index, "Sha256", Hash(token));
        return this;
    }

    /// <summary>Replaces a file atomically, because a server can poll the folder at any time.</summary>
    public void Write(int index, string field, string text)
    {
        var draft = System.IO.Path.Combine(Path, "ignore.draft");
        File.WriteAllText(draft, text + "\n");
        File.Move(draft, GetFile(index, field), overwrite: true);
    }

    public void Remove(int index, string field = "Sha256") => File.Delete(GetFile(index, field));

    public void Dispose() => _parent.Dispose();
}

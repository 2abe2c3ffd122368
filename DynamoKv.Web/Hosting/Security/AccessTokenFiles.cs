// Reads the access tokens again from the secrets folder.
using DynamoKv.Web.Hosting.Configuration;

namespace DynamoKv.Web.Hosting.Security;

/// <summary>The valid access tokens, and a warning for each setting that needs the operator's attention.</summary>
/// <param name="Files">The names and contents of the token files, for detecting a change.</param>
internal sealed record TokenReading(
    IReadOnlyList<AccessToken> Tokens, IReadOnlyList<string> Warnings, IReadOnlySet<(string, string?)> Files);

/// <summary>
/// Combines the current token files with the other settings from startup. Each token is judged separately, and a token
/// with a missing, unreadable or invalid hash or scope list is left out, as is one whose hash has two sources.
/// </summary>
internal sealed class AccessTokenFiles
{
    private const string Section = $"{ServerOptions.SectionName}:Security:Tokens:";

    private static readonly StringComparer Comparer = StringComparer.OrdinalIgnoreCase;

    private static readonly HashSet<string> TokenSettings = Enumerable.Range(0, AccessTokens.MaxTokens)
        .SelectMany(index => typeof(TokenSection).GetProperties().Select(field => $"{Section}{index}:{field.Name}"))
        .ToHashSet(Comparer);

    private readonly SecretFiles.Source _secrets;
    private readonly List<IConfigurationProvider> _otherSources;
    private readonly Dictionary<string, string?> _below;
    private readonly Dictionary<string, string?> _above;

    // Every setting that a file has ever provided. Removing the file must not activate an older value below it.
    private readonly HashSet<string> _covered;

    private AccessTokenFiles(SecretFiles.Source secrets, List<IConfigurationProvider> providers)
    {
        var position = providers.IndexOf(secrets);
        var initial = Collect([secrets]);
        (_secrets, _below, _above) = (secrets, Collect(providers[..position]), Collect(providers[(position + 1)..]));
        _otherSources = providers.FindAll(provider => provider != secrets);
        _covered = initial.Keys.ToHashSet(Comparer);
        InitialFiles = initial.Select(file => (file.Key, file.Value)).ToHashSet();
    }

    public SecretFolder Folder => _secrets.Folder;

    /// <summary>The token files at startup, in the form of <see cref="TokenReading.Files"/>.</summary>
    public IReadOnlySet<(string, string?)> InitialFiles { get; }

    /// <summary>Returns null if the server has no secrets folder.</summary>
    public static AccessTokenFiles? Find(IConfigurationRoot configuration) =>
        configuration.Providers.OfType<SecretFiles.Source>().FirstOrDefault() is { } secrets
            ? new(secrets, [.. configuration.Providers])
            : null;

    /// <exception cref="IOException">The folder is missing or cannot be read.</exception>
    /// <exception cref="UnauthorizedAccessException">The process may not list the folder.</exception>
    public TokenReading Read()
    {
        List<string> warnings = [];
        var files = ReadFiles(warnings);
        _covered.UnionWith(files.Keys);
        List<AccessToken> tokens = [];
        for (var index = 0; index < AccessTokens.MaxTokens; index++)
        {
            if (DescribeSecondSource($"{Section}{index}:{nameof(TokenSection.Sha256)}", files) is { } conflict)
            {
                warnings.Add(conflict);
                continue;
            }

            var entry = new TokenSection(
                Resolve(index, nameof(TokenSection.Name)), Resolve(index, nameof(TokenSection.Sha256)),
                Resolve(index, nameof(TokenSection.Scopes)));
            try
            {
                tokens.AddRange(entry.Sha256 is null ? [] : [AccessTokenReader.Read(entry, index)]);
            }
            catch (SettingException error)
            {
                warnings.Add($"{error.Message} This token is refused until the setting is corrected.");
            }
        }

        return new(tokens, warnings, files.Select(file => (file.Key, file.Value)).ToHashSet());

        string? Resolve(int index, string field)
        {
            var setting = $"{Section}{index}:{field}";
            var source = _above.ContainsKey(setting) ? _above : _covered.Contains(setting) ? files : _below;
            return source.GetValueOrDefault(setting)?.Trim() is { Length: > 0 } value ? value : null;
        }
    }

    // A hash in two sources prevents a start, so this file appeared while the server was running.
    private string? DescribeSecondSource(string setting, Dictionary<string, string?> files)
    {
        var other = _above.GetValueOrDefault(setting) ?? _below.GetValueOrDefault(setting);
        if (!_covered.Contains(setting) || string.IsNullOrWhiteSpace(other))
        {
            return null;
        }

        var holders = AccessTokenSources.DescribeHolders(_otherSources, setting);
        return files.ContainsKey(setting)
            ? $"The setting {setting} is in both a file and {holders}, so the token is refused. Remove it from "
                + $"{holders}, or the server will refuse to start."
            : $"The file for {setting} was removed, but the setting is also in {holders}. Remove it there too, "
                + "or the next restart will activate that token.";
    }

    private static Dictionary<string, string?> Collect(IEnumerable<IConfigurationProvider> providers)
    {
        var values = new Dictionary<string, string?>(Comparer);
        foreach (var provider in providers)
        {
            foreach (var setting in TokenSettings)
            {
                if (provider.TryGet(setting, out var value))
                {
                    values[setting] = value;
                }
            }
        }

        return values;
    }

    /// <summary>Returns the content of each token file by its setting, or null if the content is unknown.</summary>
    private Dictionary<string, string?> ReadFiles(List<string> warnings)
    {
        var values = new Dictionary<string, string?>(Comparer);
        foreach (var files in Folder.List().GroupBy(SecretFolder.GetSetting, Comparer))
        {
            if (TokenSettings.TryGetValue(files.Key, out var setting))
            {
                values[setting] = ReadFile([.. files], warnings);
            }
            else if (!_secrets.Accepts(files.First()))
            {
                // Renaming a hash file revokes its token, whatever the new name is.
                warnings.Add($"The file name {files.First().FullName} does not match a setting, so the file has no "
                    + "effect. Rename or remove it, or the server will refuse to start.");
            }
        }

        return values;
    }

    private static string? ReadFile(List<FileInfo> files, List<string> warnings)
    {
        const string Consequence = "The setting counts as empty until this is corrected.";
        if (files is not [var file])
        {
            warnings.Add($"The files {string.Join(" and ", files.Select(one => one.FullName).Order())} hold the same "
                + $"setting. {Consequence}");
            return null;
        }

        try
        {
            return SecretFolder.Read(file);
        }
        catch (Exception error) when (error is IOException or UnauthorizedAccessException or SettingException)
        {
            warnings.Add($"Cannot read a token file: {error.Message} {Consequence}");
            return null;
        }
    }
}

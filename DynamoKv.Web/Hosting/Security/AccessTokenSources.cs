using DynamoKv.Web.Hosting.Configuration;
using Microsoft.Extensions.Configuration.CommandLine;
using Microsoft.Extensions.Configuration.EnvironmentVariables;

namespace DynamoKv.Web.Hosting.Security;

/// <summary>
/// Refuses a token whose hash overrides one in another source, because deleting it would activate the other hash. The
/// name and the scopes grant nothing without a hash, so they may come from anywhere, as in the Kubernetes manifest.
/// </summary>
internal static class AccessTokenSources
{
    /// <exception cref="SettingException">A hash is set in two sources. The message lists one per line.</exception>
    public static void RequireOneEach(IConfiguration configuration)
    {
        List<IConfigurationProvider> providers = [.. (configuration as IConfigurationRoot)?.Providers ?? []];
        string[] errors =
        [
            .. from index in Enumerable.Range(0, AccessTokens.MaxTokens)
               let setting = $"{ServerOptions.SectionName}:Security:Tokens:{index}:{nameof(TokenSection.Sha256)}"
               let sources = FindSources(providers, setting)
               where sources.Count > 1
               select $"The setting {setting} is in both {sources[0]} and {sources[1]}, so a revoked token could "
                   + $"become valid again. Remove it from {DescribeStaleSources(providers, setting)}, where it holds "
                   + "a hash. If you still need that token, give it an unused index.",
        ];
        if (errors.Length > 0)
        {
            throw new SettingException(string.Join(Environment.NewLine, errors));
        }
    }

    /// <summary>Names the sources among these providers that hold a hash for the setting.</summary>
    public static string DescribeHolders(IEnumerable<IConfigurationProvider> providers, string setting) => string.Join(
        " and ",
        providers.Where(provider => HasHash(provider, setting)).Select(Describe).OfType<string>().Distinct()
            .DefaultIfEmpty("the server's other settings"));

    // Only the hash in effect may stay, because removing it would activate one that it has replaced. On the command
    // line, that hash must go too, because a file may have been meant to revoke or replace it.
    private static string DescribeStaleSources(List<IConfigurationProvider> providers, string setting)
    {
        var effective = providers.Last(provider => provider.TryGet(setting, out _));
        var kept = effective is CommandLineConfigurationProvider ? null : Describe(effective);
        return DescribeHolders(providers.Where(provider => Describe(provider) != kept), setting);
    }

    private static bool HasHash(IConfigurationProvider provider, string setting) =>
        provider.TryGet(setting, out var hash) && !string.IsNullOrWhiteSpace(hash);

    // An empty value counts only if it hides a hash. The host adds the command line more than once.
    private static List<string> FindSources(List<IConfigurationProvider> providers, string setting) =>
    [
        .. providers.SkipWhile(provider => !HasHash(provider, setting))
            .Where(provider => provider.TryGet(setting, out _)).Select(Describe).OfType<string>().Distinct(),
    ];

    // The host's other providers only repeat these sources.
    private static string? Describe(IConfigurationProvider provider) => provider switch
    {
        SecretFiles.Source secrets => $"the folder {secrets.Folder.Path}",
        FileConfigurationProvider file => file.Source.Path,
        EnvironmentVariablesConfigurationProvider => "the environment",
        CommandLineConfigurationProvider => "the command line",
        _ => null,
    };
}

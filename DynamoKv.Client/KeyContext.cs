namespace DynamoKv.Client;

/// <summary>A key, together with the causal context that describes the versions that a write supersedes.</summary>
/// <remarks>Writes take a context instead of a key, so one key's context cannot be sent with another key.</remarks>
public sealed record KeyContext
{
    private KeyContext(string key, string? token)
    {
        ArgumentException.ThrowIfNullOrEmpty(key);
        (Key, Token) = (key, token);
    }

    /// <summary>The key.</summary>
    public string Key { get; }

    /// <summary>The opaque context as the server encoded it, or null for a blind write.</summary>
    public string? Token { get; }

    /// <summary>
    /// Creates a context for a write that is not based on a read. Such a write discards the versions that the server
    /// finds, including those that other clients wrote.
    /// </summary>
    public static KeyContext Blind(string key) => new(key, null);

    /// <summary>Restores a context from its saved <see cref="Key"/> and <see cref="Token"/>.</summary>
    public static KeyContext FromToken(string key, string token)
    {
        ArgumentException.ThrowIfNullOrEmpty(token);
        return new KeyContext(key, token);
    }
}

using System.Security.Cryptography;
using DynamoKv.Client.Retries;

namespace DynamoKv.Client.Caching;

/// <summary>Maps the keys of a cache to those of the store, and replaces a key that is too long by its hash.</summary>
internal sealed class CacheKeys
{
    private const int MaxKeyBytes = 1_024;
    private const int MaxPrefixBytes = 900;
    private const string HashMarker = "#sha256:";

    private readonly string _prefix;

    public CacheKeys(string? prefix)
    {
        if (prefix is null || Encoding.UTF8.GetByteCount(prefix) > MaxPrefixBytes)
        {
            throw new ArgumentException($"KeyPrefix must be a text of at most {MaxPrefixBytes} bytes.", nameof(prefix));
        }

        OperationValidator.ValidateUnicode(prefix, nameof(prefix));
        _prefix = prefix;
    }

    public string GetStoredKey(string key)
    {
        ArgumentNullException.ThrowIfNull(key);
        OperationValidator.ValidateUnicode(key, nameof(key));

        // A key that looks like a hash is hashed too, so that it cannot name another key's entry.
        var stored = _prefix + key;
        return Encoding.UTF8.GetByteCount(stored) is > 0 and <= MaxKeyBytes
            && !key.StartsWith(HashMarker, StringComparison.Ordinal)
                ? stored
                : _prefix + HashMarker + Convert.ToHexStringLower(SHA256.HashData(Encoding.UTF8.GetBytes(key)));
    }
}

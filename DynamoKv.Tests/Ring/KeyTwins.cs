namespace DynamoKv.Tests.Ring;

/// <summary>Two keys that have the same hash in this process; it takes some 80,000 to find them.</summary>
internal static class KeyTwins
{
    public static (Key One, Key Other) Find()
    {
        var seen = new Dictionary<int, Key>();
        while (true)
        {
            var key = Key.Of($"key-{seen.Count}");
            if (!seen.TryAdd(key.GetHashCode(), key))
            {
                return (seen[key.GetHashCode()], key);
            }
        }
    }
}

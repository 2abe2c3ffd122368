namespace DynamoKv.Tests.Ring;

/// <summary>Finds two keys with the same hash code in this process, which takes about 80,000 attempts.</summary>
internal static class KeyHashCollision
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

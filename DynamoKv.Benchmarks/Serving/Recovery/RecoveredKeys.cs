using System.Text.Json;
using DynamoKv.Benchmarks.Processes;
using DynamoKv.Benchmarks.Serving.Bulk;
using DynamoKv.Engine.Storage.Backup;

namespace DynamoKv.Benchmarks.Serving.Recovery;

/// <summary>Checks that a node stores the current value of every key for which it is a replica.</summary>
/// <remarks>It reads the node's backup, because a get would ask the other replicas too, and repair the node.</remarks>
public static class RecoveredKeys
{
    private const int ReplicationFactor = 3;

    private static readonly HttpClient Http = new();

    /// <summary>Fails unless the rows have the value of each expected key, possibly as one of its siblings.</summary>
    /// <param name="expected">The indexes of the keys in the data set.</param>
    /// <returns>The number of expected keys.</returns>
    /// <exception cref="InvalidOperationException">A key is missing, or has only other values.</exception>
    public static int Require(
        BulkDataSet data, IEnumerable<int> expected, IEnumerable<KeyValuePair<Key, SiblingSet>> rows)
    {
        var missing = expected.ToDictionary(data.GetKey);
        var count = missing.Count;
        foreach (var (key, versions) in rows)
        {
            if (missing.TryGetValue(key.Text, out var index)
                && versions.Siblings.Any(sibling => sibling.Value.Span.SequenceEqual(data.GetValue(index))))
            {
                missing.Remove(key.Text);
            }
        }

        return missing.Count == 0
            ? count
            : throw new InvalidOperationException($"The recovered node lacks the current value of {missing.Count:N0} "
                + $"of its {count:N0} keys, such as {missing.Keys.First()}.");
    }

    /// <summary>Checks a running node, and returns the number of its keys.</summary>
    internal static async Task<int> RequireAsync(BulkDataSet data, RealNode node)
    {
        var (ring, id) = (await GetRingAsync(node), new NodeId(node.Id));
        if (!ring.HasMember(id))
        {
            throw new InvalidOperationException($"{id} is not in its own ring.");
        }

        using var backup = new StreamReader(await Http.GetStreamAsync(new Uri(node.ClientAddress, "/api/v1/backup")));
        var owned = data.Indexes.Where(
            index => ring.PreferenceListOf(Key.Of(data.GetKey(index)), ReplicationFactor).Contains(id));
        return Require(data, owned, new BackupReader(node: null).ReadRows(ReadLines(backup)));
    }

    private static async Task<HashRing> GetRingAsync(RealNode node)
    {
        var response = JsonElement.Parse(await Http.GetStringAsync(new Uri(node.ClientAddress, "/api/v1/ring")));
        var tokens = response.GetProperty("ring").GetProperty("ring").EnumerateArray().Select(token => new Token(
            new RingPosition(token.GetProperty("hash").GetUInt32()),
            new NodeId(token.GetProperty("node_id").GetString()!)));
        return HashRing.FromTokens([.. tokens]);
    }

    private static IEnumerable<string> ReadLines(StreamReader reader)
    {
        while (reader.ReadLine() is { } line)
        {
            yield return line;
        }
    }
}

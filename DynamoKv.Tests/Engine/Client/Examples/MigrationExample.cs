using System.Text.Json;
using System.Text.Json.Serialization;
using DynamoKv.Client;

namespace DynamoKv.Tests.Client.Examples;

/// <summary>The JSON types and the rewrite of the page "Writing an application".</summary>
internal static class MigrationExample
{
    public sealed record Line(string Item, int Count)
    {
        [JsonExtensionData]
        public Dictionary<string, JsonElement>? Others { get; init; }
    }

    public sealed class Product : IJsonOnDeserialized
    {
        public int Version { get; set; } = 2;
        public decimal Price { get; set; }

        [JsonExtensionData]
        public Dictionary<string, JsonElement>? Others { get; set; }

        // Version 1 stored cents, and version 2 stores euros.
        public void OnDeserialized() => (Price, Version) = (Version == 1 ? Price / 100 : Price, 2);
    }

    // Returns the keys that need another run.
    public static async Task<List<string>> RewriteAsync(
        IDynamoKvClient client, Func<IReadOnlyList<Product>, Product> merge)
    {
        var strict = new GetOptions { SloppyQuorum = false };
        List<string> unfinished = [];
        await foreach (string key in client.ListKeysAsync("product/"))
        {
            GetResult read = await client.GetAsync(key, strict);
            var json = BinaryData.FromObjectAsJson(read.ResolveJson(merge), DynamoKvJson.DefaultOptions);
            if (!read.Exists || (read.Siblings is [var only] && only.Value.ToString() == json.ToString()))
            {
                continue; // The key is deleted, has expired, or already has the new form.
            }

            WriteResponse response = await client.UpdateAsync(key, _ => json, _ => json, new UpdateOptions
            {
                Read = strict,
                Write = new WriteOptions { IfMatch = read.ETag, SloppyQuorum = false },
            });
            if (response.Outcome != WriteOutcome.Applied)
            {
                unfinished.Add(key);
            }
        }

        return unfinished;
    }
}

using DynamoKv.Client;
using DynamoKv.Client.Mergeable;

namespace DynamoKv.Tests.Client.Examples;

/// <summary>The C# blocks of the page "Writing an application" and of the client's package page.</summary>
internal static class ApplicationExamples
{
    public static async Task<(WriteResponse Write, IReadOnlySet<string> Items)> QuickStartAsync(Uri node)
    {
        using var client = new DynamoKvClient(node);

        var cart = new SharedSet(client, "cart/bob");
        WriteResponse response = await cart.AddAsync("milk");
        if (response.Outcome == WriteOutcome.Unknown)
        {
            response = await cart.FlushAsync(); // Sends the same change again. It counts only once.
        }

        IReadOnlySet<string> items = await cart.GetAsync();
        return (response, items);
    }

    public static async Task<GetResult> ConnectAsync(Uri node1, Uri node2, Uri node3, string token, string caFile)
    {
        var options = new DynamoKvClientOptions { Nodes = { node1, node2, node3 }, Token = token };
        options.TrustedRoots.ImportFromPemFile(caFile); // Only for a private certificate authority.
        using var client = new DynamoKvClient(options);
        return await client.GetAsync("connected");
    }

    public static async Task<(string[] Before, WriteResponse Write)> GreetAsync(IDynamoKvClient client)
    {
        GetResult read = await client.GetAsync("greeting");
        string[] greetings = [.. read.Siblings.Select(sibling => sibling.Value.ToString())];

        WriteResponse response = await client.PutAsync(read.Context, "hello");
        return (greetings, response);
    }

    public static async Task<long> CountAsync(IDynamoKvClient client)
    {
        var likes = new SharedCounter(client, "likes/post-7");
        await likes.AddAsync(5);
        await likes.AddAsync(-2);
        long total = await likes.GetAsync(); // 3
        return total;
    }

    public static async Task<string> SaveAsync(IDynamoKvClient client, GetResult read, string editedText)
    {
        var condition = read.Exists ? new WriteOptions { IfMatch = read.ETag } : new WriteOptions { IfAbsent = true };
        WriteResponse response = await client.PutAsync(read.Context, editedText, condition);
        string message = response.Outcome switch
        {
            WriteOutcome.Applied => "Saved.",
            WriteOutcome.ConditionFailed => "The page has changed. Reload it and edit again.",
            _ => "The page may have been saved. Reload it to check.",
        };
        return message;
    }

    public static async Task<WriteResponse> LikeAsync(SharedCounter likes)
    {
        WriteResponse response = await likes.AddAsync(1);
        for (var attempt = 0; attempt < 3 && response.Outcome == WriteOutcome.Unknown; attempt++)
        {
            response = await likes.FlushAsync(); // A second AddAsync(1) would count twice.
        }

        return response;
    }

    public static async Task<WriteResponse> RecordScoreAsync(IDynamoKvClient client, int score)
    {
        WriteResponse response = await client.UpdateAsync<int>(
            "high-score",
            change: best => Math.Max(best, score),
            merge: siblings => siblings.Max(),
            new UpdateOptions { IsIdempotent = true });
        return response;
    }
}

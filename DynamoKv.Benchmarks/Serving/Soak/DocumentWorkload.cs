namespace DynamoKv.Benchmarks.Serving.Soak;

/// <summary>Reads a random document, and uses the read's context to overwrite it with a value of any size.</summary>
internal sealed class DocumentWorkload(SoakClient client) : SoakWorkload(client, stepsPerSecond: 8)
{
    private const int DocumentCount = 200;

    private static readonly int[] ValueLengths = [100, 500, 2_000, 3_000, 8_000, 50_000];

    protected override async Task StepAsync()
    {
        var key = Client.GetKey(Client.Random.NextInt32(DocumentCount));
        if (await Client.ReadAsync(key) is { IsRead: true } document)
        {
            await Client.PutAsync(key, ValueLengths, document.Context);
        }
    }
}

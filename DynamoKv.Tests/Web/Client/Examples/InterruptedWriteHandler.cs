namespace DynamoKv.Tests.Client.Examples;

/// <summary>Interferes with a client's first write, and forwards every other request unchanged.</summary>
internal sealed class InterruptedWriteHandler() : DelegatingHandler(new SocketsHttpHandler { UseProxy = false })
{
    /// <summary>Runs after the client's read and before its first write, which makes the two concurrent.</summary>
    public Func<Task>? BeforeWrite { get; init; }

    /// <summary>Whether the response to the first write is lost after the server has applied the write.</summary>
    public bool LosesResponse { get; init; }

    public int Writes { get; private set; }

    protected override async Task<HttpResponseMessage> SendAsync(
        HttpRequestMessage request, CancellationToken cancellationToken)
    {
        var isFirstWrite = request.Method != HttpMethod.Get && ++Writes == 1;
        if (isFirstWrite && BeforeWrite is not null)
        {
            await BeforeWrite();
        }

        var response = await base.SendAsync(request, cancellationToken);
        if (isFirstWrite && LosesResponse)
        {
            using (response)
            {
                response.EnsureSuccessStatusCode();
            }

            throw new HttpRequestException(HttpRequestError.ResponseEnded, "The response ended prematurely.");
        }

        return response;
    }
}

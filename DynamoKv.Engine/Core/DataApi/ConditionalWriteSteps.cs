namespace DynamoKv.Engine.DataApi;

/// <summary>
/// Decides which requests a conditional write consists of. The preconditions are checked against a quorum read. The
/// write supersedes only the versions that the read returned, so a concurrent write becomes a sibling instead of being
/// lost. If the client specified a version, the coordinator rejects the conditional write instead.
/// </summary>
/// <remarks>The host submits <see cref="Next"/> and calls <see cref="Receive"/> until no request is left.</remarks>
internal sealed class ConditionalWriteSteps(ClientRequest write, WriteConditions conditions)
{
    /// <summary>The write as the client sent it.</summary>
    public ClientRequest Write => write;

    public ClientRequest? Next { get; private set; } = write is ClientRequest.Put put && conditions.IsOnlyIfAbsent
        ? put with { Context = null, OnlyIfAbsent = true, Options = WithOnlyIfUnchanged(put) }
        : new ClientRequest.Get(default, write.Key, new RequestOptions(
            Timeout: write.Options.Timeout, IsSloppy: write.Options.IsSloppy, Replicas: write.Options.Replicas));

    /// <summary>The response for the client, or null while there is a next request.</summary>
    public ClientResponse? Response { get; private set; }

    /// <summary>The message for a 412 response, or null if no precondition failed.</summary>
    public string? Failure { get; private set; }

    /// <summary>True if the read failed a precondition, so the coordinator never saw the write.</summary>
    public bool IsRejectedByRead { get; private set; }

    public void Receive(ClientResponse response)
    {
        var sent = Next;
        (Next, Response) = (null, response);
        if (response is ClientResponse.Read read)
        {
            Check(read);
        }
        else if (response is ClientResponse.AlreadyExists or ClientResponse.Changed)
        {
            var messages = conditions.Messages;
            Failure = sent is ClientRequest.Put { OnlyIfAbsent: true } ? messages.KeyExists : messages.StaleTag;
        }
    }

    private static RequestOptions WithOnlyIfUnchanged(ClientRequest request) =>
        request.Options with { OnlyIfUnchanged = true };

    private void Check(ClientResponse.Read read)
    {
        var tag = VersionTags.GetLiveETag(read.Versions);
        var lastModified = VersionTags.GetLastWriteTime(read.Versions).Microseconds / 1_000_000;
        if (write is ClientRequest.Delete && tag is null)
        {
            Response = new ClientResponse.NothingToDelete(
                read.Operation, read.Coordinator, read.Replicas, read.Context);
        }
        else if (conditions.AllowsWrite(tag, lastModified))
        {
            (Next, Response) = (WithReadContext(read.Context), null);
        }
        else
        {
            Response = new ClientResponse.Changed(read.Operation, read.Coordinator, read.Replicas, read.Context);
            (Failure, IsRejectedByRead) = (conditions.DescribeFailure(tag, lastModified), true);
        }
    }

    private ClientRequest WithReadContext(CausalContext context) => write switch
    {
        ClientRequest.Put put when conditions.HasSpecificETags =>
            put with { Context = context, Options = WithOnlyIfUnchanged(put) },
        ClientRequest.Put put => put with { Context = put.Context ?? context },
        ClientRequest.Delete delete when conditions.HasSpecificETags =>
            delete with { Context = context, Options = WithOnlyIfUnchanged(delete) },
        ClientRequest.Delete delete => delete with { Context = delete.Context ?? context },
        _ => throw new InvalidOperationException($"{write.GetType().Name} is not a write request."),
    };
}

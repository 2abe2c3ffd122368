// Tests the requests that a conditional write sends to the cluster.
using DynamoKv.Web.Api.Data;

namespace DynamoKv.Tests.Api.Data;

public sealed class ConditionalWriteTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(null)]
    public async Task The_precondition_read_uses_the_same_sloppy_quorum_setting_as_the_write(bool? isSloppy)
    {
        var cluster = new OverloadedDataClient();
        var put = new ClientRequest.Put(default, Key.Of("cart"), new RequestOptions(IsSloppy: isSloppy), WriteContent.Text("milk"), null, OnlyIfAbsent: false);

        await ConditionalWrite.SubmitAsync(cluster, put, Preconditions.Parse("\"5f1c0a9be2d37744\"", null)!, TestContext.Current.CancellationToken);

        Assert.Equal(isSloppy, Assert.IsType<ClientRequest.Get>(Assert.Single(cluster.Requests)).Options.IsSloppy);
    }

    private sealed class OverloadedDataClient : IDataClient
    {
        public List<ClientRequest> Requests { get; } = [];

        public HashRing Ring => throw new NotSupportedException();

        public Task<ClientResponse> SubmitAsync(ClientRequest request, CancellationToken cancellation)
        {
            Requests.Add(request);
            return Task.FromResult<ClientResponse>(new ClientResponse.Overloaded(default, new NodeId("A"), Participation.None, 1));
        }
    }
}

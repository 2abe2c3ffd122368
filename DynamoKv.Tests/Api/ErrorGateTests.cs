// A client that leaves before or within its answer.
using DynamoKv.Web.Api;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.Logging.Abstractions;

namespace DynamoKv.Tests.Api;

public sealed class ErrorGateTests
{
    [Theory]
    [InlineData(false, 499)]
    [InlineData(true, 200)] // the web server throws at whoever changes a status that has left
    public async Task A_client_that_leaves_is_no_error_of_the_server(bool hasStarted, int status)
    {
        var http = new DefaultHttpContext { RequestAborted = new CancellationToken(canceled: true), Request = { Path = "/api/v1/export" } };
        http.Features.Set<IHttpResponseFeature>(new Response(hasStarted));

        await new ApiErrors(gone => Task.FromCanceled(gone.RequestAborted), TimeProvider.System, NullLogger<ApiErrors>.Instance).InvokeAsync(http);

        Assert.Equal(status, http.Response.StatusCode);
    }

    private sealed class Response(bool hasStarted) : HttpResponseFeature
    {
        public override bool HasStarted => hasStarted;
    }
}

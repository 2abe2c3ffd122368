// Tests error handling when a client disconnects before or during the response.
using DynamoKv.Web.Api.Http.Errors;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.Extensions.Logging.Abstractions;

namespace DynamoKv.Tests.Api.Http;

public sealed class ErrorMiddlewareBaseTests
{
    [Theory]
    [InlineData(false, 499)]
    [InlineData(true, 200)] // The web server throws if the status changes after the response has started.
    public async Task A_client_disconnect_is_not_reported_as_a_server_error(bool hasStarted, int status)
    {
        var http = new DefaultHttpContext { RequestAborted = new CancellationToken(canceled: true), Request = { Path = "/api/v1/export" } };
        http.Features.Set<IHttpResponseFeature>(new StubResponseFeature(hasStarted));

        await new ApiErrorMiddleware(context => Task.FromCanceled(context.RequestAborted), TimeProvider.System, NullLogger<ApiErrorMiddleware>.Instance).InvokeAsync(http);

        Assert.Equal(status, http.Response.StatusCode);
    }

    private sealed class StubResponseFeature(bool hasStarted) : HttpResponseFeature
    {
        public override bool HasStarted => hasStarted;
    }
}

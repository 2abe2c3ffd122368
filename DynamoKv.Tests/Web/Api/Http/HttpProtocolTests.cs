// Tests behavior that needs a real web server: HTTP/1.0, transfer encodings and idle clients.
using DynamoKv.Web.Api.Http.Bodies;
using DynamoKv.Web.Api.Http.Errors;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Core.Features;
using Microsoft.Extensions.DependencyInjection;

namespace DynamoKv.Tests.Api.Http;

public sealed class HttpProtocolTests : IClassFixture<HttpProtocolTests.ShortIdleTimeoutServer>
{
    private readonly ShortIdleTimeoutServer _server;

    public HttpProtocolTests(ShortIdleTimeoutServer server) => _server = server;

    [Theory]
    [InlineData("GET /health/ready HTTP/1.0\r\n\r\n")]
    [InlineData("HEAD /health/live HTTP/1.0\r\n\r\n")]
    [InlineData("GET /ping HTTP/1.0\r\n\r\n")]
    [InlineData("GET /metrics HTTP/1.0\r\n\r\n")]
    [InlineData("GET /metrics HTTP/1.1\r\nHost: 10.1.2.3:9090\r\nConnection: close\r\n\r\n")]
    public async Task Accepts_minimal_probe_requests_from_load_balancers_and_metrics_collectors(string request) =>
        Assert.Contains(" 200 ", await GetStatusLineAsync(request), StringComparison.Ordinal);

    [Fact]
    public async Task Endpoints_other_than_probes_require_a_host_header() =>
        Assert.Contains(" 400 ", await GetStatusLineAsync("GET /api/v1/status HTTP/1.0\r\n\r\n"), StringComparison.Ordinal);

    [Theory]
    [InlineData("If-Match:")]
    [InlineData("If-None-Match: , ,")]
    public async Task Rejects_an_empty_conditional_header(string header) => Assert.Contains(
        " 400 ", await GetStatusLineAsync($"DELETE /api/v1/data/none HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n{header}\r\n\r\n"), StringComparison.Ordinal);

    [Slow]
    [Fact]
    public async Task Rejects_a_transfer_encoding_other_than_chunked()
    {
        var line = await GetStatusLineAsync(
            "PUT /api/v1/data/transfer HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nContent-Type: text/plain\r\nTransfer-Encoding: gzip, chunked\r\n\r\n1\r\nx\r\n0\r\n\r\n");

        Assert.Contains(" 501 ", line, StringComparison.Ordinal);
        Assert.Equal(404, (await _server.GetAsync("/api/v1/data/transfer")).Status);
    }

    [Slow]
    [Fact]
    [Limit("DynamoKv:Limits:BatchIdleMinutes")]
    public async Task A_batch_ends_with_a_408_result_when_the_client_goes_idle()
    {
        const string line = "{\"op\":\"get\",\"key\":\"k\"}\n";

        var response = await _server.Http.SendRawAsync(
            $"POST /api/v1/data:batch HTTP/1.1\r\nHost: localhost\r\nContent-Type: application/x-ndjson\r\nTransfer-Encoding: chunked\r\n\r\n{line.Length:x}\r\n{line}\r\n");

        Assert.Contains(" 200 ", response.Split("\r\n")[0], StringComparison.Ordinal);
        Assert.Contains("\"status\":404", response, StringComparison.Ordinal);
        Assert.Matches("\"status\":408,\"error\":\"[^\"]* 0\\.01 minutes", response);
    }

    [Fact]
    public async Task The_request_body_times_out_only_after_the_full_idle_limit()
    {
        var time = new ManualTimeProvider();
        var rate = new StubDataRateFeature { MinDataRate = new MinDataRate(240, TimeSpan.FromSeconds(5)) };
        var pipe = new System.IO.Pipelines.Pipe();
        var http = new DefaultHttpContext { RequestServices = new ServiceCollection().AddSingleton(new StreamLimits(TimeSpan.FromHours(1))).BuildServiceProvider() };
        http.Features.Set<IHttpMinRequestBodyDataRateFeature>(rate);
        http.Request.Body = pipe.Reader.AsStream();
        var body = IdleTimeoutBodyStream.Open(http, time);
        var buffer = new byte[8];

        var first = body.ReadAsync(buffer, TestContext.Current.CancellationToken).AsTask();
        time.Advance(TimeSpan.FromMinutes(59));
        await pipe.Writer.WriteAsync("one"u8.ToArray(), TestContext.Current.CancellationToken);
        Assert.Equal(3, await first);
        var second = body.ReadAsync(buffer, TestContext.Current.CancellationToken).AsTask();
        time.Advance(TimeSpan.FromMinutes(59));
        Assert.False(second.IsCompleted);
        time.Advance(TimeSpan.FromMinutes(1));

        Assert.Contains("60 minutes", (await Assert.ThrowsAsync<ApiException>(() => second)).Message, StringComparison.Ordinal);
        Assert.Null(rate.MinDataRate);
    }

    private async Task<string> GetStatusLineAsync(string request) =>
        (await _server.Http.SendRawAsync(request)).Split("\r\n")[0];

    private sealed class StubDataRateFeature : IHttpMinRequestBodyDataRateFeature
    {
        public MinDataRate? MinDataRate { get; set; }
    }

    /// <summary>A real web server with a batch idle timeout of less than a second.</summary>
    public sealed class ShortIdleTimeoutServer : ServerFixture
    {
        public ShortIdleTimeoutServer()
        {
            UseKestrel(0);
            StartServer();
            Http = new RawHttpClient(ClientOptions.BaseAddress);
        }

        internal RawHttpClient Http { get; }

        protected override void ConfigureWebHost(IWebHostBuilder builder)
        {
            base.ConfigureWebHost(builder);
            builder.UseSetting("DynamoKv:Limits:BatchIdleMinutes", "0.01");
        }

        protected override void Dispose(bool disposing)
        {
            Http.Dispose();
            base.Dispose(disposing);
        }
    }
}

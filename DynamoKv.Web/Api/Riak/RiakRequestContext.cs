using DynamoKv.Web.Sessions.Registry;

namespace DynamoKv.Web.Api.Riak;

/// <summary>The context for a Riak request, which always targets the main run or the real cluster.</summary>
internal sealed class RiakRequestContext
{
    private readonly IDataClient _client;

    private RiakRequestContext(HttpContext http, RiakResourceName name, IDataClient? client = null)
    {
        Http = http;
        Name = name;
        Session = http.RequestServices.GetRequiredService<IRunRegistry>().Main;
        _client = client ?? Session.GetClient(null).ForSteps(RiakQueryParser.FindValidTimeout(this));
    }

    public HttpContext Http { get; }

    public RiakResourceName Name { get; }

    public IClusterSession Session { get; }

    public IQueryCollection Query => Http.Request.Query;

    public CancellationToken Cancellation => Http.RequestAborted;

    public int ReplicationFactor => Session.Options.Quorum.N;

    public bool IsHead => HttpMethods.IsHead(Http.Request.Method);

    /// <summary>Creates the context for a request whose path was parsed by <see cref="RiakMiddleware"/>.</summary>
    /// <exception cref="RiakApiException">The path does not identify a Riak resource (404).</exception>
    public static RiakRequestContext Create(HttpContext http) =>
        new(http, http.Items[typeof(RiakResourceName)] as RiakResourceName ?? throw RiakApiException.NotFound());

    public RiakRequestContext WithName(RiakResourceName name) => new(Http, name, _client);

    public Task<BucketProperties> GetBucketPropertiesAsync() => Http.RequestServices.GetRequiredService<BucketPropertyStore>().ReadAsync(this);

    public Task<ClientResponse> SubmitAsync(ClientRequest request) => _client.SubmitAsync(request, Cancellation);

    public Task<ClientResponse> GetAsync(Key key, RequestOptions options) =>
        SubmitAsync(new ClientRequest.Get(default, key, options));
}

// The in-memory test server and helpers for inspecting its responses.
using System.Text.Json;
using DynamoKv.Tests.Api.Http;
using DynamoKv.Web.Sessions.Registry;
using DynamoKv.Web.Sessions.Simulation;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Mvc.Testing;
using Microsoft.AspNetCore.OpenApi;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.OpenApi;

namespace DynamoKv.Tests.Api;

/// <summary>Hosts the whole server in memory. Runs advance at 1,000 times real time, in short ticks.</summary>
public class ServerFixture : WebApplicationFactory<Program>
{
    // Generating the OpenAPI document takes longer than starting a server, and no setting changes its operations.
    private static Task<OpenApiResponseValidator>? _validator;
    private static object? _validatorLock;

    private HttpClient? _client;

    public HttpClient Client => _client ??= CreateClient(new WebApplicationFactoryClientOptions
    {
        AllowAutoRedirect = false,
        HandleCookies = false, // A sign-in in one test must not carry over to the next.
        BaseAddress = ClientOptions.BaseAddress,
    });

    public IRunRegistry Runs => Services.GetRequiredService<IRunRegistry>();

    /// <summary>The maximum number of open runs, not counting the main run.</summary>
    protected virtual int MaxRuns => 40;

    protected SimulationOptions Simulation =>
        new() { Speed = 1_000, TickInterval = TimeSpan.FromMilliseconds(2), StoresInMemory = true, MaxRuns = MaxRuns };

    protected override void ConfigureWebHost(IWebHostBuilder builder)
    {
        builder.UseEnvironment("Production");
        // Otherwise startup probes port 8080, which another test may be using.
        builder.UseSetting("urls", "http://127.0.0.1:0");
        builder.UseSetting("DynamoKv:Storage:Kind", "memory");
        builder.ConfigureTestServices(services => services.AddSingleton(Simulation));
    }

    /// <summary>Creates a run for the exclusive use of one test and returns its base path.</summary>
    public string CreateIsolatedRun()
    {
        var run = (SimulationSession)Runs.CreateDemo(null);
        run.SetPrivacy(RunPrivacy.Public); // As for a run that a script creates.
        return $"/api/v1/runs/{run.Name}";
    }

    public async Task<BufferedResponse> SendAsync(HttpMethod method, string path, HttpContent? content = null, params (string Name, string Value)[] headers)
    {
        using var request = new HttpRequestMessage(method, path) { Content = content };
        foreach (var (name, value) in headers)
        {
            request.Headers.TryAddWithoutValidation(name, value);
        }

        using var response = await Client.SendAsync(request).WaitAsync(Eventually.Timeout);
        var reply = await BufferedResponse.ReadAsync(response);
        var violation = (await GetValidatorAsync()).FindViolation(method, path, reply);
        Assert.True(violation is null, violation);
        return reply;
    }

    /// <summary>Returns the OpenAPI validator that checks every response from <see cref="SendAsync"/>.</summary>
    public Task<OpenApiResponseValidator> GetValidatorAsync() =>
        LazyInitializer.EnsureInitialized(ref _validator, ref _validatorLock, CreateValidatorAsync);

    private async Task<OpenApiResponseValidator> CreateValidatorAsync()
    {
        var document = await Services.GetRequiredKeyedService<IOpenApiDocumentProvider>("v1").GetOpenApiDocumentAsync();
        return new OpenApiResponseValidator(await document.SerializeAsJsonAsync(OpenApiSpecVersion.OpenApi3_1));
    }

    public Task<BufferedResponse> GetAsync(string path, params (string Name, string Value)[] headers) =>
        SendAsync(HttpMethod.Get, path, null, headers);

    public Task<BufferedResponse> PutAsync(string path, object body) => SendAsync(HttpMethod.Put, path, JsonContent.Create(body));

    public Task<BufferedResponse> PostAsync(string path, object? body) =>
        SendAsync(HttpMethod.Post, path, body is null ? null : JsonContent.Create(body));

    public static StringContent CreateTextContent(string text, string mediaType) => new(text, Encoding.UTF8, mediaType);

    /// <summary>Creates a body whose Content-Type header keeps its spelling, or that has no such header.</summary>
    public static ByteArrayContent CreateContentWithExactType(string text, string? type)
    {
        var content = new ByteArrayContent(Encoding.UTF8.GetBytes(text));
        if (type is not null)
        {
            content.Headers.TryAddWithoutValidation("Content-Type", type);
        }

        return content;
    }
}

/// <summary>A fully buffered HTTP response.</summary>
public sealed record BufferedResponse(int Status, string? MediaType, byte[] Body, IReadOnlyDictionary<string, string> Headers)
{
    public JsonElement Json => JsonDocument.Parse(Body).RootElement;

    public string Text => Encoding.UTF8.GetString(Body);

    public JsonElement[] JsonLines =>
        [.. Text.Split('\n', StringSplitOptions.RemoveEmptyEntries).Select(line => JsonElement.Parse(line))];

    public string[] PropertyNames => Json.GetPropertyNames();

    public JsonElement this[string name] => Json.GetProperty(name);

    public static async Task<BufferedResponse> ReadAsync(HttpResponseMessage response) => new(
        (int)response.StatusCode, response.Content.Headers.ContentType?.MediaType, await response.Content.ReadAsByteArrayAsync(),
        response.Headers.Concat(response.Content.Headers).ToDictionary(header => header.Key, header => string.Join(",", header.Value), StringComparer.OrdinalIgnoreCase));

    /// <summary>
    /// Asserts that the response is a problem details document with the given status and error fragments.
    /// </summary>
    public BufferedResponse AssertProblem(int status, params string[] fragments)
    {
        Assert.Equal(status, Status);
        Assert.Equal("application/problem+json", MediaType);
        Assert.Superset(new HashSet<string> { "type", "title", "status", "detail", "error", "timestamp" }, PropertyNames.ToHashSet());
        Assert.Equal(status, this["status"].GetInt32());
        Assert.All(fragments, fragment => Assert.Contains(fragment, this["error"].GetString(), StringComparison.Ordinal));
        Assert.DoesNotContain("   at ", Text, StringComparison.Ordinal);
        return this;
    }
}

internal static class JsonElementTestExtensions
{
    public static string[] GetPropertyNames(this JsonElement element) =>
        [.. element.EnumerateObject().Select(property => property.Name)];

    public static string[] GetStrings(this JsonElement element) =>
        [.. element.EnumerateArray().Select(item => item.GetString()!)];
}

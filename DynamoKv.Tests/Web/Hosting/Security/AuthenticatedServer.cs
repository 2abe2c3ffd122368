using System.Collections.Concurrent;
using System.Security.Cryptography;
using System.Threading.RateLimiting;
using DynamoKv.Tests.Api;
using DynamoKv.Web.Hosting.Security;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging;

namespace DynamoKv.Tests.Hosting.Security;

/// <summary>
/// A test server that records its log. It has one token per scope and one token for all scopes except chaos.
/// </summary>
public sealed class AuthenticatedServer : ServerFixture, ILoggerProvider
{
    public const string FullAccessToken = "full-access-token-0123456789";

    private static readonly (string Token, string Scopes)[] Tokens =
    [
        ("reader", "read"), ("writer", "write"), ("administrator", "admin"), ("troublemaker", "chaos"),
        (FullAccessToken, "read, write,Admin"), ("scraper", "metrics"),
    ];

    public ConcurrentQueue<(string Category, string Text)> LogEntries { get; } = new();

    public Task<BufferedResponse> SendWithTokenAsync(HttpMethod method, string path, string? token, HttpContent? content = null) =>
        SendAsync(method, path, content, token is null ? [] : [("Authorization", "Bearer " + token)]);

    /// <summary>Signs in with the full-access token and returns the session cookie.</summary>
    public async Task<string> SignInAsync() => (await PostSignInFormAsync(FullAccessToken)).Headers["Set-Cookie"].Split(';')[0];

    public Task<BufferedResponse> PostSignInFormAsync(string token, params (string Name, string Value)[] headers) =>
        SendAsync(HttpMethod.Post, "/sign-in", new FormUrlEncodedContent([KeyValuePair.Create("token", token)]), headers);

    public ILogger CreateLogger(string categoryName) => new RecordingLogger(categoryName, LogEntries);

    protected override void ConfigureWebHost(IWebHostBuilder builder)
    {
        base.ConfigureWebHost(builder);
        for (var index = 0; index < Tokens.Length; index++)
        {
            builder.UseSetting($"DynamoKv:Security:Tokens:{index}:Sha256", Convert.ToHexString(SHA256.HashData(Encoding.UTF8.GetBytes(Tokens[index].Token))));
            builder.UseSetting($"DynamoKv:Security:Tokens:{index}:Scopes", Tokens[index].Scopes);
            builder.UseSetting($"DynamoKv:Security:Tokens:{index}:Name", $"token of {index}");
        }

        builder.ConfigureTestServices(services => services.AddSingleton<ILoggerProvider>(this)
            // The logger has no rate limit because tests look for individual entries.
            .AddSingleton(provider => new RateLimitedSecurityLogger(
                provider.GetRequiredService<ILoggerFactory>(), new ConcurrencyLimiter(new() { PermitLimit = int.MaxValue }))));
    }

    private sealed class RecordingLogger(string category, ConcurrentQueue<(string Category, string Text)> lines) : ILogger
    {
        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => true;

        public void Log<TState>(LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter) =>
            lines.Enqueue((category, formatter(state, exception)));
    }
}

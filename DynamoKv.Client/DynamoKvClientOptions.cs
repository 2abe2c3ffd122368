using System.Security.Cryptography.X509Certificates;
using System.Text.Json;
using DynamoKv.Client.Mergeable.Caching;

namespace DynamoKv.Client;

/// <summary>Configures a <see cref="DynamoKvClient"/>. The client copies the settings when it is created.</summary>
public sealed class DynamoKvClientOptions
{
    /// <summary>The addresses of one or more nodes, or of a load balancer. An address may include a path.</summary>
    /// <remarks>List every node, so that the client can send each request to a replica of its key.</remarks>
    public IList<Uri> Nodes { get; } = [];

    /// <summary>The access token, if the cluster requires one.</summary>
    public string? Token { get; set; }

    /// <summary>Certificate authorities to trust instead of those of the operating system.</summary>
    public X509Certificate2Collection TrustedRoots { get; } = [];

    /// <summary>How long to wait for a connection. A request that times out here was not sent.</summary>
    public TimeSpan ConnectTimeout { get; set; } = TimeSpan.FromSeconds(2);

    /// <summary>How long to wait for one attempt of a request, including its connection.</summary>
    public TimeSpan AttemptTimeout { get; set; } = DefaultAttemptTimeout;

    /// <summary>The simulator reads this, without loading the certificate types that an instance needs.</summary>
    internal static TimeSpan DefaultAttemptTimeout => TimeSpan.FromSeconds(10);

    /// <summary>The settings for retries and failover.</summary>
    public ClientRetryOptions Retry { get; } = new();

    /// <summary>
    /// The approximate memory for the states of mergeable types. If pending changes fill it, new changes are refused.
    /// </summary>
    public long MaxCacheBytes { get; set; } = MergeableCache.DefaultMaxBytes;

    /// <summary>
    /// The options for JSON values, which are used as given. The default, null, selects
    /// <see cref="DynamoKvJson.DefaultOptions"/>. Start your own options from a copy of those.
    /// </summary>
    public JsonSerializerOptions? SerializerOptions { get; set; }

    /// <summary>The clock for timeouts and backoff.</summary>
    public TimeProvider TimeProvider { get; set; } = TimeProvider.System;
}

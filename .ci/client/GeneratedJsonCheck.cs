using System.Text.Json;
using System.Text.Json.Serialization;
using DynamoKv.Client;
using DynamoKv.Client.Mergeable;

namespace ClientCheck;

/// <summary>Puts, gets and updates JSON values while reflection-based serialization is turned off.</summary>
internal static partial class GeneratedJsonCheck
{
    public static async Task RunAsync(Uri node, CancellationToken cancellation)
    {
        Require(!JsonSerializer.IsReflectionEnabledByDefault, "Reflection-based serialization is still on.");
        var contracts = ProfileContracts.Default;
        var repeatable = new UpdateOptions { IsIdempotent = true };
        var expected = new Profile("ann", 2);

        using var client = new DynamoKvClient(node);
        await client.PutJsonAsync(
            KeyContext.Blind("json"), new Profile("ann", 1), contracts.Profile, null, cancellation);
        await client.UpdateAsync(
            "json", _ => new Visitor(2), all => all[0], contracts.Visitor, repeatable, cancellation);
        var read = await client.GetAsync("json", null, cancellation);
        Require(read.ResolveJson(all => all[0], contracts.Profile) == expected, "An update lost a property.");

        var options = new DynamoKvClientOptions { Nodes = { node }, SerializerOptions = contracts.Options };
        using var configured = new DynamoKvClient(options);
        read = await configured.GetAsync("json", null, cancellation);
        Require(read.ResolveJson<Profile>(all => all[0]) == expected, "A result lacks its client's options.");
        var register = new SharedRegister<Profile>(configured, "json-register");
        await register.SetAsync(expected, cancellation);
        Require(await register.GetAsync(cancellation) == expected, "A register lacks its client's options.");
    }

    private static void Require(bool condition, string problem)
    {
        if (!condition)
        {
            throw new CheckFailedException(problem);
        }
    }

    private sealed record Profile(string Name, int Visits);

    private sealed record Visitor(int Visits);

    [JsonSerializable(typeof(Profile))]
    [JsonSerializable(typeof(Visitor))]
    private sealed partial class ProfileContracts : JsonSerializerContext;
}

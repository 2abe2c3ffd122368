using System.Text.Json;
using DynamoKv.Client;
using DynamoKv.Client.Mergeable;
using DynamoKv.Tests.Api;
using Microsoft.AspNetCore.Http;

namespace DynamoKv.Tests.Documents;

/// <summary>Runs one seeded sequence against the Python cart and <see cref="SharedSet"/>, on two keys.</summary>
public sealed class PythonCartComparisonTests : IDisposable
{
    private const int StepCount = 400;
    private const string ContextHeader = "X-Dynamo-Context";

    // Like a web application, this creates a cart for each request. It flushes where SharedSet would retry.
    private const string Interpreter = """
        import sys
        real_urlopen = urllib.request.urlopen
        urllib.request.urlopen = lambda request, timeout: real_urlopen(request)
        for line in sys.stdin:
            cart, (operation, item) = Cart(*sys.argv[1:]), line.split()
            try:
                print(",".join(cart.items()) if operation == "Read" else
                      getattr(cart, operation.lower())(item) or cart.flush())
            except RuntimeError:
                print("Rejected")
        """;

    private static readonly string[] Items = ["milk", "eggs", "thé", "jam"];

    private readonly InterceptingServer _server = new();

    private enum Operation { Add, Remove, Read }

    /// <summary>What happens to the key or to the requests around an operation.</summary>
    private enum Disturbance
    {
        None, OtherAdds, OtherRemoves, ConcurrentAdd, Delete, Expiry, Bare404, StaleRead, Timeout, Rejection,
    }

    private static CancellationToken Cancellation => TestContext.Current.CancellationToken;

    [Fact]
    public async Task Python_cart_and_SharedSet_return_and_store_the_same()
    {
        var random = new DeterministicRandom(20);
        Step[] steps = [.. Enumerable.Range(0, StepCount).Select(_ => Step.Draw(random))];
        var cart = await File.ReadAllTextAsync(Repository.GetPath("examples/cart.py"), Cancellation);
        using var python = new PythonProcess(cart + Interpreter, _server.Address, "python");
        using var client = Connect();

        var expected = await RunAsync(steps, "dotnet", step => ApplyAsync(new SharedSet(client, "dotnet"), step));
        var actual = await RunAsync(steps, "python", step => python.ExchangeAsync($"{step.Operation} {step.Item}"));

        Assert.All(expected.Zip(actual), pair => Assert.True(pair.First == pair.Second, $"{pair}"));
        Assert.Equal([504], _server.TimeoutStatuses.Distinct());
        Assert.Equal(
            Enum.GetValues<Operation>().Length * Enum.GetValues<Disturbance>().Length,
            steps.DistinctBy(step => (step.Operation, step.Disturbance)).Count());
    }

    public void Dispose() => _server.Dispose();

    private static async Task<string> ApplyAsync(SharedSet set, Step step)
    {
        try
        {
            return step.Operation switch
            {
                Operation.Add => Describe(await set.AddAsync(step.Item, Cancellation)),
                Operation.Remove => Describe(await set.RemoveAsync(step.Item, Cancellation)),
                _ => string.Join(',', await set.GetAsync(Cancellation)),
            };
        }
        catch (DynamoKvException)
        {
            return "Rejected";
        }

        static string Describe(WriteResponse response) => response.Outcome == WriteOutcome.Applied ? "True" : "False";
    }

    /// <summary>Describes a stored set without its actor IDs, which are random.</summary>
    private static string DescribeStored(BufferedResponse read)
    {
        if (read.Status == 404)
        {
            return "nothing";
        }

        var set = read["siblings"].EnumerateArray()
            .Where(sibling => !sibling.GetProperty("deleted").GetBoolean())
            .Select(sibling => ObservedRemoveSet.FromJson(new(sibling.GetProperty("value").GetString()!)))
            .Aggregate((left, right) => left.Merge(right));
        var addCounts = JsonElement.Parse(set.ToJson()).GetProperty("seen").EnumerateObject()
            .Select(actor => actor.Value.GetString()).Order(StringComparer.Ordinal);
        return $"[{string.Join(',', set.Elements)}] with adds per actor [{string.Join(',', addCounts)}]";
    }

    private DynamoKvClient Connect() => new(new DynamoKvClientOptions
    {
        Nodes = { new Uri(_server.Address) },
        ConnectTimeout = TimeSpan.FromMinutes(2),
        AttemptTimeout = TimeSpan.FromMinutes(2),
    });

    /// <summary>Returns each step's result, and what the key contains after it.</summary>
    private async Task<List<string>> RunAsync(Step[] steps, string key, Func<Step, Task<string>> apply)
    {
        using var other = Connect();
        List<BufferedResponse> history = [await _server.GetAsync(InterceptingServer.GetPath(key))];
        List<string> results = [];
        foreach (var step in steps)
        {
            await DisturbAsync(step, key, new SharedSet(other, key), history);
            var result = await apply(step);
            history.Add(await _server.GetAsync(InterceptingServer.GetPath(key) + "?r=3"));
            results.Add($"{step} returned '{result}' and left {DescribeStored(history[^1])}");
        }

        return results;
    }

    private async Task DisturbAsync(Step step, string key, SharedSet other, List<BufferedResponse> history)
    {
        var (path, isChange) = (InterceptingServer.GetPath(key), step.Operation != Operation.Read);
        switch (step.Disturbance)
        {
            case Disturbance.OtherAdds:
                await other.AddAsync(step.OtherItem, Cancellation);
                break;
            case Disturbance.OtherRemoves:
                await other.RemoveAsync(step.OtherItem, Cancellation);
                break;
            case Disturbance.ConcurrentAdd when isChange:
                _server.BeforeNextPut(() => other.AddAsync(step.OtherItem, CancellationToken.None));
                break;
            case Disturbance.Delete:
                await _server.SendAsync(HttpMethod.Delete, path);
                break;
            case Disturbance.Expiry:
                var context = history[^1].Headers[ContextHeader];
                await _server.PutAsync(path + "?expires_at_ms=1", new { value = "expired", context });
                break;
            case Disturbance.Bare404:
                RepeatOnNextRead(history[0]);
                break;
            case Disturbance.StaleRead:
                RepeatOnNextRead(history[Math.Max(0, history.Count - 1 - step.Lag)]);
                break;
            case Disturbance.Timeout when isChange:
                await _server.TimeOutNextPutAsync(key);
                break;
            case Disturbance.Rejection when isChange:
                _server.InterceptNext(HttpMethods.Put, (http, _) => Results.StatusCode(403).ExecuteAsync(http));
                break;
            default:
                break;
        }
    }

    /// <summary>Answers the next read like replicas that have missed every write since an earlier read.</summary>
    private void RepeatOnNextRead(BufferedResponse earlier) => _server.InterceptNext(HttpMethods.Get, (http, _) =>
    {
        http.Response.Headers[ContextHeader] = earlier.Headers[ContextHeader];
        http.Response.Headers.ETag = earlier.Headers.GetValueOrDefault("ETag");
        return Results.Text(earlier.Body, earlier.MediaType, earlier.Status).ExecuteAsync(http);
    });

    /// <summary>An operation and its disturbance. The lag is the age of a stale read, in steps.</summary>
    private sealed record Step(Operation Operation, string Item, Disturbance Disturbance, string OtherItem, int Lag)
    {
        public static Step Draw(DeterministicRandom random) => new(
            Pick(random, Enum.GetValues<Operation>()), Pick(random, Items),
            Pick(random, Enum.GetValues<Disturbance>()), Pick(random, Items), 1 + random.NextInt32(7));

        private static T Pick<T>(DeterministicRandom random, T[] choices) => choices[random.NextInt32(choices.Length)];
    }
}

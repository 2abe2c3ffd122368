using System.Text.Json;
using DynamoKv.Client;
using DynamoKv.Client.Mergeable;
using DynamoKv.Tests.Client.Retries;

namespace DynamoKv.Tests.Client.Json;

/// <summary>Runs the client's JSON methods on one key, whose siblings each write replaces.</summary>
internal sealed class JsonKeyHarness(JsonSerializerOptions? options = null) : IDisposable
{
    private readonly RetryHarness _harness = new("a", client => client.SerializerOptions = options);

    public IDynamoKvClient Client => _harness.Client;

    public int WriteCount => Writes.Count();

    private IEnumerable<ScriptedNodeTransport.SentWrite> Writes =>
        _harness.Transport.Attempts.Select(attempt => attempt.Request).OfType<ScriptedNodeTransport.SentWrite>();

    public void Store(params string[] siblings) => _harness.Transport.Siblings = [.. siblings];

    public GetResult Get() => _harness.Get();

    public T Read<T>() => Get().Siblings.Single().ReadJson<T>();

    public string Put<T>(T value) => Write(token => Client.PutJsonAsync(RetryHarness.Cart, value, null, token));

    /// <summary>Updates the key. Siblings are merged by choosing the last one, unless a function is given.</summary>
    public string Update<T>(Func<T, T> change, UpdateOptions? update = null, Func<IReadOnlyList<T>, T>? merge = null) =>
        Write(token => Client.UpdateAsync<T>("cart", value => change(value!), merge ?? (all => all[^1]), update, token));

    /// <summary>Runs a write, and returns the stored JSON.</summary>
    public string Write(Func<CancellationToken, Task<WriteResponse>> write)
    {
        Assert.Equal(WriteOutcome.Applied, _harness.Run(write).Outcome);
        var json = Writes.Last().Value!.ToString();
        Store(json);
        return json;
    }

    public static T? PassThroughRegister<T>(T value) => LastWriteWinsRegister<T>.FromJson(
        new LastWriteWinsRegister<T>().Set("a", value, DateTimeOffset.UnixEpoch).ToJson()).Value;

    public void Dispose() => _harness.Dispose();
}

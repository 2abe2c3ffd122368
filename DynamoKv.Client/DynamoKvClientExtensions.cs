using System.Text.Json;

namespace DynamoKv.Client;

/// <summary>Reads and writes text and JSON values. JSON uses <see cref="JsonSerializerOptions.Web"/>.</summary>
public static class DynamoKvClientExtensions
{
    private const string TextMediaType = "text/plain; charset=utf-8";
    private const string JsonMediaType = "application/json";

    /// <summary>Writes text as UTF-8, superseding the versions that the context describes.</summary>
    /// <exception cref="DynamoKvException">The write was not applied.</exception>
    public static Task<WriteResponse> PutAsync(
        this IDynamoKvClient client,
        KeyContext context,
        string text,
        WriteOptions? options = null,
        CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(client);
        ArgumentNullException.ThrowIfNull(text);
        return client.PutAsync(context, BinaryData.FromString(text, TextMediaType), options, cancellationToken);
    }

    /// <summary>Writes a value as JSON, superseding the versions that the context describes.</summary>
    /// <exception cref="DynamoKvException">The write was not applied.</exception>
    public static Task<WriteResponse> PutJsonAsync<T>(
        this IDynamoKvClient client,
        KeyContext context,
        T value,
        WriteOptions? options = null,
        CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(client);
        return client.PutAsync(context, Serialize(value), options, cancellationToken);
    }

    /// <summary>Reads a JSON value, merges its siblings, changes it, and writes it with the read's context.</summary>
    /// <param name="client">The client.</param>
    /// <param name="key">The key to update.</param>
    /// <param name="change">Returns the new value. Its argument is <c>default</c> if the key does not exist.</param>
    /// <param name="merge">Combines two or more siblings into one value.</param>
    /// <param name="options">Options for the read, the write and retries.</param>
    /// <param name="cancellationToken">Stops waiting for the update.</param>
    /// <exception cref="DynamoKvException">The update was not applied.</exception>
    /// <exception cref="JsonException">A stored value is not a <typeparamref name="T"/>.</exception>
    public static Task<WriteResponse> UpdateAsync<T>(
        this IDynamoKvClient client,
        string key,
        Func<T?, T> change,
        Func<IReadOnlyList<T>, T> merge,
        UpdateOptions? options = null,
        CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(client);
        ArgumentNullException.ThrowIfNull(change);
        ArgumentNullException.ThrowIfNull(merge);
        return client.UpdateAsync(
            key,
            current => Serialize(change(current is null ? default : Deserialize<T>(current))),
            siblings => Serialize(merge([.. siblings.Select(Deserialize<T>)])),
            options,
            cancellationToken);
    }

    /// <summary>Returns the JSON value, merging any siblings, or <c>default</c> if the key does not exist.</summary>
    /// <param name="result">The result of a read.</param>
    /// <param name="merge">Combines two or more siblings into one value.</param>
    /// <exception cref="JsonException">A stored value is not a <typeparamref name="T"/>.</exception>
    public static T? ResolveJson<T>(this GetResult result, Func<IReadOnlyList<T>, T> merge)
    {
        ArgumentNullException.ThrowIfNull(result);
        ArgumentNullException.ThrowIfNull(merge);
        return result.Siblings switch
        {
            [] => default,
            [var only] => Deserialize<T>(only.Value),
            var siblings => merge([.. siblings.Select(sibling => Deserialize<T>(sibling.Value))]),
        };
    }

    /// <summary>Reads one sibling with the same options that <see cref="PutJsonAsync"/> writes it with.</summary>
    /// <exception cref="JsonException">The value is not a <typeparamref name="T"/>.</exception>
    public static T ReadJson<T>(this StoredSibling sibling)
    {
        ArgumentNullException.ThrowIfNull(sibling);
        return Deserialize<T>(sibling.Value);
    }

    private static BinaryData Serialize<T>(T value) =>
        new(JsonSerializer.SerializeToUtf8Bytes(value, JsonSerializerOptions.Web), JsonMediaType);

    private static T Deserialize<T>(BinaryData value) => value.ToObjectFromJson<T>(JsonSerializerOptions.Web)!;
}

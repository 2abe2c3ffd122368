using System.Runtime.CompilerServices;
using System.Text.Json;
using System.Text.Json.Serialization;
using System.Text.Json.Serialization.Metadata;
using DynamoKv.Client.Json;
using DynamoKv.Client.Mergeable;
using DynamoKv.Client.Retries;

namespace DynamoKv.Client;

/// <summary>Reads and writes text and JSON values.</summary>
/// <remarks>
/// JSON uses the client's <see cref="IDynamoKvClient.SerializerOptions"/>, unless a call passes its own contract. With
/// the default options, a write stores all of an object's public data, or throws a <see cref="JsonException"/> before
/// it writes. The overloads with a contract have a lower priority, so that a call that passes <c>null</c> for its
/// options is not ambiguous.
/// </remarks>
public static class DynamoKvClientExtensions
{
    private const string TextMediaType = "text/plain; charset=utf-8";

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
    /// <exception cref="JsonException">The value would not read back as written. Nothing was written.</exception>
    public static Task<WriteResponse> PutJsonAsync<T>(
        this IDynamoKvClient client,
        KeyContext context,
        T value,
        WriteOptions? options = null,
        CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(client);
        var json = new JsonValueCodec<T>(client.SerializerOptions).Write(value);
        return client.PutAsync(context, json, options, cancellationToken);
    }

    /// <summary>Writes a value as JSON with the given contract, which may be source-generated.</summary>
    /// <exception cref="DynamoKvException">The write was not applied.</exception>
    [OverloadResolutionPriority(-1)]
    public static Task<WriteResponse> PutJsonAsync<T>(
        this IDynamoKvClient client,
        KeyContext context,
        T value,
        JsonTypeInfo<T> jsonTypeInfo,
        WriteOptions? options = null,
        CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(client);
        return client.PutAsync(context, new JsonValueCodec<T>(jsonTypeInfo).Write(value), options, cancellationToken);
    }

    /// <summary>Reads a JSON value, merges its siblings, changes it, and writes it with the read's context.</summary>
    /// <remarks>
    /// To keep the stored properties that <typeparamref name="T"/> lacks, give each of its classes a
    /// <see cref="JsonExtensionDataAttribute"/> property. Otherwise, a nested object keeps them only if it is
    /// unchanged or is the instance that was read, and a changed copy is refused. An update does not necessarily store
    /// the new form of a document that the type migrates while reading it.
    /// </remarks>
    /// <param name="client">The client.</param>
    /// <param name="key">The key to update.</param>
    /// <param name="change">Returns the new value. Its argument is <c>default</c> if the key does not exist.</param>
    /// <param name="merge">Combines two or more siblings into one value.</param>
    /// <param name="options">Options for the read, the write and retries.</param>
    /// <param name="cancellationToken">Stops waiting for the update.</param>
    /// <exception cref="DynamoKvException">The update was not applied.</exception>
    /// <exception cref="JsonException">
    /// A stored value is not a <typeparamref name="T"/>, the update cannot place an unknown property, or it cannot
    /// tell which of several stored values that read the same to keep. Nothing was written.
    /// </exception>
    /// <exception cref="InvalidOperationException">A function returned null. Nothing was written.</exception>
    public static Task<WriteResponse> UpdateAsync<T>(
        this IDynamoKvClient client,
        string key,
        Func<T?, T> change,
        Func<IReadOnlyList<T>, T> merge,
        UpdateOptions? options = null,
        CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(client);
        return UpdateJsonAsync(client, key, change, merge, new(client.SerializerOptions), options, cancellationToken);
    }

    /// <summary>Updates a JSON value with the given contract, which may be source-generated.</summary>
    /// <inheritdoc cref="UpdateAsync{T}(IDynamoKvClient, string, Func{T, T}, Func{IReadOnlyList{T}, T}, UpdateOptions, CancellationToken)"/>
    [OverloadResolutionPriority(-1)]
    public static Task<WriteResponse> UpdateAsync<T>(
        this IDynamoKvClient client,
        string key,
        Func<T?, T> change,
        Func<IReadOnlyList<T>, T> merge,
        JsonTypeInfo<T> jsonTypeInfo,
        UpdateOptions? options = null,
        CancellationToken cancellationToken = default)
    {
        ArgumentNullException.ThrowIfNull(client);
        return UpdateJsonAsync(client, key, change, merge, new(jsonTypeInfo), options, cancellationToken);
    }

    /// <summary>Returns the JSON value, merging any siblings, or <c>default</c> if the key does not exist.</summary>
    /// <param name="result">The result of a read.</param>
    /// <param name="merge">Combines two or more siblings into one value.</param>
    /// <exception cref="JsonException">A stored value is not a <typeparamref name="T"/>.</exception>
    public static T? ResolveJson<T>(this GetResult result, Func<IReadOnlyList<T>, T> merge) =>
        Resolve(result, ReadJson<T>, merge);

    /// <summary>Returns the JSON value as the given contract reads it, merging any siblings.</summary>
    /// <inheritdoc cref="ResolveJson{T}(GetResult, Func{IReadOnlyList{T}, T})"/>
    public static T? ResolveJson<T>(
        this GetResult result, Func<IReadOnlyList<T>, T> merge, JsonTypeInfo<T> jsonTypeInfo)
    {
        ArgumentNullException.ThrowIfNull(jsonTypeInfo);
        return Resolve(result, sibling => sibling.ReadJson(jsonTypeInfo), merge);
    }

    /// <summary>Reads one sibling with the options of the client that returned it.</summary>
    /// <exception cref="JsonException">The value is not a <typeparamref name="T"/>.</exception>
    public static T ReadJson<T>(this StoredSibling sibling)
    {
        ArgumentNullException.ThrowIfNull(sibling);
        return new JsonValueCodec<T>(sibling.SerializerOptions).Read(sibling.Value);
    }

    /// <summary>Reads one sibling with the given contract, which may be source-generated.</summary>
    /// <exception cref="JsonException">The value is not a <typeparamref name="T"/>.</exception>
    public static T ReadJson<T>(this StoredSibling sibling, JsonTypeInfo<T> jsonTypeInfo)
    {
        ArgumentNullException.ThrowIfNull(sibling);
        return new JsonValueCodec<T>(jsonTypeInfo).Read(sibling.Value);
    }

    private static T? Resolve<T>(GetResult result, Func<StoredSibling, T> read, Func<IReadOnlyList<T>, T> merge)
    {
        ArgumentNullException.ThrowIfNull(result);
        ArgumentNullException.ThrowIfNull(merge);
        return result.Siblings switch
        {
            [] => default,
            [var only] => read(only),
            var siblings => merge([.. siblings.Select(read)]),
        };
    }

    private static Task<WriteResponse> UpdateJsonAsync<T>(
        IDynamoKvClient client,
        string key,
        Func<T?, T> change,
        Func<IReadOnlyList<T>, T> merge,
        JsonValueCodec<T> codec,
        UpdateOptions? options,
        CancellationToken cancellationToken)
    {
        ArgumentNullException.ThrowIfNull(change);
        ArgumentNullException.ThrowIfNull(merge);
        return client.UpdateAsync(
            key,
            current => Update(current is null ? [] : [current], Change),
            siblings => Update(siblings, Merge),
            options,
            cancellationToken);

        T Change(IReadOnlyList<T> values) =>
            change(values is [var only] ? only : default) ?? throw KeyUpdater.CreateNullChangeError();

        // A put can store null, and a merge may choose that sibling.
        T Merge(IReadOnlyList<T> values)
        {
            var merged = merge(values);
            return merged is null && values.All(value => value is not null)
                ? throw KeyUpdater.CreateNullMergeError()
                : merged;
        }

        BinaryData Update(IReadOnlyList<BinaryData> stored, Func<IReadOnlyList<T>, T> update)
        {
            foreach (var sibling in stored)
            {
                MergeableJson.ThrowIfMergeable(sibling);
            }

            return codec.Update(stored, update, options is { DiscardUnknownProperties: true });
        }
    }
}

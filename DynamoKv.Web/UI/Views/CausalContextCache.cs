using System.Collections.Concurrent;
using DynamoKv.Web.UI.Shared.Values;
using DynamoKv.Web.UI.Views.Labels;

namespace DynamoKv.Web.UI.Views;

/// <summary>
/// Caches the latest causal context for each key, as a client library would. A context received after the displayed
/// event is hidden.
/// </summary>
/// <param name="store">The backing store, which may already contain contexts.</param>
public sealed class CausalContextCache(ConcurrentDictionary<Key, (CausalContext Context, long Since)> store)
{
    private readonly ConcurrentDictionary<Key, (CausalContext Context, long Since)> _contexts = store;
    private readonly ConcurrentDictionary<Key, (ValueAttributes Attributes, string Values, long Since)> _lastReads =
        [];
    private readonly ConcurrentDictionary<Key, ClientResponse> _latestResponses = [];

    public CausalContextCache()
        : this([])
    {
    }

    /// <summary>The number of the displayed event. Pages without a timeline leave it at 0.</summary>
    public long CurrentEvent { get; set; }

    /// <summary>
    /// True if a key has a context only while its last request was a get. In the Lab, one user plays several clients,
    /// so a put must not inherit the context of the put before it.
    /// </summary>
    internal bool KeepsOnlyReads { get; init; }

    /// <summary>Returns the key's context, or null if none is known and a put would be a blind write.</summary>
    public CausalContext? Get(Key key) =>
        _contexts.TryGetValue(key, out var store) && store.Since <= CurrentEvent ? store.Context : null;

    public void RecordResponse(Key key, ClientResponse response)
    {
        _latestResponses[key] = response;
        if (response.GetContext() is { } context && (!KeepsOnlyReads || response is ClientResponse.Read))
        {
            _contexts[key] = (context, CurrentEvent);
        }

        if (response is ClientResponse.Read read)
        {
            var values = read.Versions.HasLiveValue ? SiblingListFormatter.Format(read.Versions) : "";
            _lastReads[key] = (ValueAttributes.OfLatest(read.Versions.Siblings), values, CurrentEvent);
        }
        else if (response is ClientResponse.Deleted)
        {
            _lastReads.TryRemove(key, out _);
        }
    }

    /// <summary>Removes the key's context, so that the next put is a blind write.</summary>
    public void Remove(Key key)
    {
        _contexts.TryRemove(key, out _);
        _lastReads.TryRemove(key, out _);
        _latestResponses.TryRemove(key, out _);
    }

    /// <summary>
    /// Returns true unless the user has since sent another request for the key, or forgotten its context. A form must
    /// not show an older response, because its advice relies on a context that the next put would not send.
    /// </summary>
    internal bool IsLatest(Key key, ClientResponse response) =>
        ReferenceEquals(_latestResponses.GetValueOrDefault(key), response);

    /// <summary>Records that a request was sent, whether or not it will get a response.</summary>
    internal void RecordRequest(Key key)
    {
        _latestResponses.TryRemove(key, out _);
        if (KeepsOnlyReads)
        {
            _contexts.TryRemove(key, out _);
        }
    }

    /// <summary>Says which values a put would replace. Null for an invalid key, or if a write set the context.</summary>
    internal string? DescribeNextPut(string keyText)
    {
        if (!KeepsOnlyReads || !Key.TryCreate(keyText, out var key, out _))
        {
            return null;
        }

        if (Get(key) is null)
        {
            return RequestText.PutIsBlind;
        }

        return _lastReads.GetValueOrDefault(key).Values is { Length: > 0 } values
            ? TextTemplate.Format(RequestText.PutReplaces, values)
            : RequestText.PutReplacesNothing;
    }

    /// <summary>Creates a put's content. A put after a get is an edit, which keeps the type and expiration.</summary>
    internal WriteContent CreateContent(Key key, string text, Instant now) =>
        _lastReads.TryGetValue(key, out var read) && read.Since <= CurrentEvent
            ? read.Attributes.CreateTextContent(text, now)
            : WriteContent.Text(text);
}

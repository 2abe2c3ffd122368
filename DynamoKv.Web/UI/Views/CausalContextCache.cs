using System.Collections.Concurrent;
using DynamoKv.Web.UI.Shared.Values;

namespace DynamoKv.Web.UI.Views;

/// <summary>
/// Caches the latest causal context for each key, as a client library would. A context received after the displayed
/// event is hidden.
/// </summary>
/// <param name="store">The backing store, which may already contain contexts.</param>
public sealed class CausalContextCache(ConcurrentDictionary<Key, (CausalContext Context, long Since)> store)
{
    private readonly ConcurrentDictionary<Key, (CausalContext Context, long Since)> _contexts = store;
    private readonly ConcurrentDictionary<Key, (ValueAttributes Attributes, long Since)> _lastReads = [];

    public CausalContextCache()
        : this([])
    {
    }

    /// <summary>The number of the displayed event. Pages without a timeline leave it at 0.</summary>
    public long CurrentEvent { get; set; }

    /// <summary>Returns the key's context, or null if none is known and a put would be a blind write.</summary>
    public CausalContext? Get(Key key) =>
        _contexts.TryGetValue(key, out var store) && store.Since <= CurrentEvent ? store.Context : null;

    public void RecordResponse(Key key, ClientResponse response)
    {
        if (response.GetContext() is { } context)
        {
            _contexts[key] = (context, CurrentEvent);
        }

        if (response is ClientResponse.Read read)
        {
            _lastReads[key] = (ValueAttributes.OfLatest(read.Versions.Siblings), CurrentEvent);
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
    }

    /// <summary>Creates a put's content. A put after a get is an edit, which keeps the type and expiration.</summary>
    internal WriteContent CreateContent(Key key, string text, Instant now) =>
        _lastReads.TryGetValue(key, out var read) && read.Since <= CurrentEvent
            ? read.Attributes.CreateTextContent(text, now)
            : WriteContent.Text(text);
}

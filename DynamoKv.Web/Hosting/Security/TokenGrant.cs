using DynamoKv.Web.Api.Http.Authorization;
using DynamoKv.Web.Sessions.Access;

namespace DynamoKv.Web.Hosting.Security;

/// <summary>
/// The access that one token grants. Sessions and streams keep this object, so that they follow a reload. Thread-safe.
/// </summary>
internal sealed class TokenGrant(AccessToken initial) : IScopeGrant
{
    private readonly Lock _gate = new();
    private readonly Dictionary<AccessScope, CancellationTokenSource> _losses = [];
    private volatile AccessToken _token = initial;

    public AccessToken Token => _token;

    public string Name => _token.Name;

    /// <inheritdoc/>
    public AccessScope Scopes => _token.Scopes;

    /// <summary>Returns a cancellation token that is canceled as soon as the token has none of the scopes.</summary>
    public CancellationToken WatchForLoss(AccessScope anyOf)
    {
        lock (_gate)
        {
            if (!HasAny(anyOf))
            {
                return new CancellationToken(canceled: true);
            }

            return (_losses.TryGetValue(anyOf, out var loss) ? loss : _losses[anyOf] = new()).Token;
        }
    }

    /// <summary>Applies new settings. The callbacks of lost scopes run before this method returns.</summary>
    public void Update(AccessToken token)
    {
        List<KeyValuePair<AccessScope, CancellationTokenSource>> lost;
        lock (_gate)
        {
            _token = token;
            lost = [.. _losses.Where(loss => !HasAny(loss.Key))];
            lost.ForEach(loss => _losses.Remove(loss.Key));
        }

        // Cancellation callbacks run arbitrary code, so they must run outside the lock.
        lost.ForEach(loss => loss.Value.Cancel());
    }

    public void Revoke() => Update(_token with { Scopes = AccessScope.None });

    /// <summary>Returns only the name, so that the hash never appears in logs.</summary>
    public override string ToString() => Name;

    private bool HasAny(AccessScope anyOf) => (Scopes & anyOf) != AccessScope.None;
}

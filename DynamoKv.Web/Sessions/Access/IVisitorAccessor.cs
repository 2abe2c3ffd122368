// The identity and access scopes of the user who is viewing a page.
namespace DynamoKv.Web.Sessions.Access;

/// <summary>Provides the user who is viewing a page, based on the sign-in state.</summary>
public interface IVisitorAccessor
{
    /// <summary>The current user. After sign-out, the user has no scopes.</summary>
    Visitor Current { get; }

    /// <summary>Canceled when the user signs out in any tab, the sign-in expires, or its token is revoked.</summary>
    CancellationToken SignOutToken => CancellationToken.None;
}

/// <summary>A user who is viewing a page, and the scopes that the user's access token grants.</summary>
/// <param name="Name">The token's name and the client's address, for logging.</param>
public readonly record struct Visitor(string Name, AccessScope Scopes)
{
    /// <summary>The user that is assumed when no access tokens are configured. This user has all scopes.</summary>
    public static Visitor Anonymous { get; } = new("anybody", AccessScopes.All);

    public bool HasSignedIn { get; init; }

    /// <summary>True if the scopes are limited because the user is not a teacher, rather than by a token.</summary>
    public bool IsStudent { get; init; }

    /// <summary>Returns a user-facing message if the user lacks a required scope, or null otherwise.</summary>
    public string? GetDenialReason(AccessScope required) => (required & ~Scopes) is var missing && missing == AccessScope.None ? null
        : Scopes == AccessScope.None ? "You are signed out. Sign in again to continue."
        : IsStudent ? "Only the teacher can do this. If you are the teacher, enter the password on the Teach page."
        : $"Your access token is missing a required scope: {missing.ToScopeString()}.";

    public void RequireScopes(AccessScope required)
    {
        if (GetDenialReason(required) is { } reason)
        {
            throw new ScopeMissingException(reason);
        }
    }
}

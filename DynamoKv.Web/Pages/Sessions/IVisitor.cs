// Who looks at a page.
namespace DynamoKv.Web.Sessions;

/// <summary>Who looks at a page, as far as the sign-in says.</summary>
public interface IVisitor
{
    /// <summary>Who that is and what he may do at this moment: nothing any more once he has signed out.</summary>
    Visitor Now { get; }

    /// <summary>Ends when he signs out, here or in another tab, and when the sign-in expires.</summary>
    CancellationToken SignedOut => CancellationToken.None;
}

/// <summary>Who looks at a page.</summary>
/// <param name="Name">The name of the token with which he signed in, and where he is; for logs.</param>
/// <param name="Scopes">What the token allows.</param>
public readonly record struct Visitor(string Name, AccessScope Scopes)
{
    /// <summary>Whoever looks at a page of a server without tokens: he may do everything.</summary>
    public static Visitor Anybody { get; } = new("anybody", AccessScopes.All);

    /// <summary>Whether he signed in with a token, and can sign out.</summary>
    public bool HasSignedIn { get; init; }

    /// <summary>Why he may not do what needs these scopes, in a sentence; null: he may.</summary>
    public string? WhyNot(AccessScope needed) => (needed & ~Scopes) is var missing && missing == AccessScope.None ? null
        : Scopes == AccessScope.None ? "You are signed out. Sign in again to continue."
        : $"Your access token is missing a required scope: {missing.Words()}.";

    /// <summary>Refuses what he may not do.</summary>
    /// <exception cref="ScopeMissingException">When he may not; the message names the scope.</exception>
    public void Require(AccessScope needed)
    {
        if (WhyNot(needed) is { } why)
        {
            throw new ScopeMissingException(why);
        }
    }
}

using System.Buffers;
using System.Security.Cryptography;

namespace DynamoKv.Client.Mergeable;

/// <summary>Creates and validates actor IDs. They are ASCII so that every language sorts them the same way.</summary>
internal static class ActorIds
{
    public const string Rule = "An actor ID must have 1 to 64 ASCII letters, digits, hyphens or underscores.";

    private const int MaxLength = 64;
    private const int RandomLength = 24;

    private static readonly SearchValues<char> Allowed =
        SearchValues.Create("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_");

    public static bool IsValid(string actor) =>
        actor.Length is > 0 and <= MaxLength && !actor.AsSpan().ContainsAnyExcept(Allowed);

    public static string Validate(string actor)
    {
        ArgumentNullException.ThrowIfNull(actor);
        return IsValid(actor) ? actor : throw new ArgumentException(Rule, nameof(actor));
    }

    public static string Create() =>
        ISimulationContext.Current?.ActorRandom.GetHexString(RandomLength, lowercase: true)
        ?? RandomNumberGenerator.GetHexString(RandomLength, lowercase: true);
}

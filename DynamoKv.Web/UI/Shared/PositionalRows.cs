namespace DynamoKv.Web.UI.Shared;

/// <summary>Makes <c>Virtualize</c> identify rows only by their position.</summary>
/// <remarks>
/// If a list grows and its first rendered row changes, <c>Virtualize</c> restores its previous scroll anchor. During
/// playback, that happens so often that it loses the user's scrolling, and shows an empty list.
/// </remarks>
internal static class PositionalRows<T>
{
    public static IEqualityComparer<T> Comparer { get; } = EqualityComparer<T>.Create((_, _) => true, _ => 0);
}

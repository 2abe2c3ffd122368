namespace DynamoKv.Client.Mergeable.Caching;

/// <summary>Applies a change as an actor. Of other actors' changes, it overrides only the observed ones.</summary>
internal delegate TState StateChange<TState>(TState current, string actor, TState observed);

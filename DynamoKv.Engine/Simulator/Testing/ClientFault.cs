namespace DynamoKv.Engine.Testing;

/// <summary>A fault that affects one request of one client.</summary>
/// <param name="Client">The name of the client.</param>
/// <param name="Request">The <see cref="ClientAttempt.Number"/> of the request, which starts at 1.</param>
/// <param name="Delay">How long a delayed request takes to reach its node. Other kinds ignore it.</param>
internal sealed record ClientFault(string Client, int Request, ClientFaultKind Kind, TimeSpan Delay = default);

namespace DynamoKv.Web.Api.Http.Errors;

/// <summary>Ends a handler after the server has deliberately closed its connection, so no response is needed.</summary>
internal sealed class ConnectionClosedException() : OperationCanceledException("The server closed the connection.");

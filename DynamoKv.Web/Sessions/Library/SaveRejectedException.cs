namespace DynamoKv.Web.Sessions.Library;

/// <summary>Thrown when a scenario or lesson cannot be saved. The message is suitable for the user.</summary>
public sealed class SaveRejectedException(string message) : Exception(message);

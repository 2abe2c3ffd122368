namespace DynamoKv.Web.Sessions;

/// <summary>How many requests of clients a server has answered since its process began.</summary>
/// <param name="Gets">Reads.</param>
/// <param name="Puts">Writes.</param>
/// <param name="Deletes">Deletes.</param>
/// <param name="Errors">Those of them that failed, or whose outcome their client can't know.</param>
public sealed record AnswerCounts(long Gets, long Puts, long Deletes, long Errors);

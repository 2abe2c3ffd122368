namespace DynamoKv.Engine.Checking.Histories.Registers;

/// <summary>A read that missed acknowledged writes.</summary>
/// <param name="Missed">The first write that the read missed.</param>
/// <param name="Versions">The number of acknowledged writes that the read missed (k-staleness).</param>
/// <param name="Age">How long the result had been out of date when the read started (t-staleness).</param>
internal readonly record struct StaleRead(HistoryRow Read, HistoryRow Missed, int Versions, TimeSpan Age);

namespace DynamoKv.Engine.Protocol;

/// <summary>
/// Identifies a row that a write completely replaces. The default value means that no row is replaced.
/// </summary>
/// <remarks>A replica that holds the same row can overwrite it without reading it (docs/adr/0036).</remarks>
/// <param name="Digest">The row's <see cref="SiblingSet.Digest"/>.</param>
/// <param name="ValueBytes">The total size of the row's values. The row must have a live value.</param>
public readonly record struct ReplacedRow(ulong Digest, long ValueBytes);

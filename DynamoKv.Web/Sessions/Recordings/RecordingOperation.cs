using DynamoKv.Engine.Checking.Histories;

namespace DynamoKv.Web.Sessions.Recordings;

/// <summary>A history row in a recording file, with the internal property that the serializer would skip.</summary>
internal sealed record RecordingOperation(HistoryRow Row, bool IsExpiration);

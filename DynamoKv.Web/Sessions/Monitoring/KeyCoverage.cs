namespace DynamoKv.Web.Sessions.Monitoring;

/// <summary>The keys for which a kind of request can reach its quorum.</summary>
internal enum KeyCoverage { None, NotAll, All }

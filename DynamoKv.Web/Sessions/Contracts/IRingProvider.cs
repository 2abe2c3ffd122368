namespace DynamoKv.Web.Sessions.Contracts;

/// <summary>Provides a cluster's current hash ring. Thread-safe.</summary>
public interface IRingProvider
{
    /// <summary>The ring whose members currently own the data.</summary>
    HashRing Ring { get; }
}

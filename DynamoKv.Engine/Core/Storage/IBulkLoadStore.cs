namespace DynamoKv.Engine.Storage;

/// <summary>A store whose transactions can be larger than the available memory.</summary>
internal interface IBulkLoadStore
{
    /// <summary>Stops buffering writes in memory until the store is closed. Call before the first write.</summary>
    void BeginBulkLoad();
}

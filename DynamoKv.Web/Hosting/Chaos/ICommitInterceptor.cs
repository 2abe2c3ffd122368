namespace DynamoKv.Web.Hosting.Chaos;

/// <summary>Performs the commits of a <see cref="ChaosStore"/>, and may delay them or make them fail.</summary>
internal interface ICommitInterceptor
{
    /// <inheritdoc cref="IReplicaStore.IsCommitFree"/>
    bool IsCommitFree(IReplicaStore store) => false;

    /// <summary>True if the store should report that only its reserve is left.</summary>
    bool IsFull { get; }

    void Commit(IReplicaStore store);
}

using DynamoKv.Tests.Api;

[assembly: AssemblyFixture(typeof(SharedServer))]

namespace DynamoKv.Tests.Api;

/// <summary>
/// A server shared by test classes that run in parallel. A test that changes state must use its own run or its own
/// keys. A test that counts runs must use its own <see cref="ServerFixture"/>.
/// </summary>
public sealed class SharedServer : ServerFixture
{
    /// <summary>Starts the server eagerly, because concurrent first use by two tests would start two hosts.</summary>
    public SharedServer() => _ = Services;

    protected override int MaxRuns => 1_000; // Runs are never closed during the tests.
}

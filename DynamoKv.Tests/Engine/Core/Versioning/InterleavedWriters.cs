namespace DynamoKv.Tests.Versioning;

/// <summary>
/// Simulates two clients that alternate writes with stale contexts. This pattern causes sibling explosion with plain
/// vector clocks.
/// </summary>
internal static class InterleavedWriters
{
    /// <summary>Returns the number of siblings on the coordinator after the given number of writes.</summary>
    public static int CountSiblingsAfter(VersionRules rules, int writes)
    {
        var held = SiblingSet.Empty;
        VectorClock[] read = [VectorClock.Empty, VectorClock.Empty];
        for (var write = 1; write <= writes; write++)
        {
            var client = write % read.Length;
            held = rules.Put(held, read[client], TestVersions.CreateDot("A", write), TestVersions.AtSecond(write));
            read[client] = held.Context;
        }

        return held.Count;
    }
}
